package io.hotpair.engine;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks that no public or protected signature exposes an internal type. */
final class ShowOnlyUserTypes extends ArchCondition<JavaClass> {
  ShowOnlyUserTypes() {
    super("show only types that are for users");
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    if (!isShown(type)) {
      return;
    }
    List<JavaType> parents = new ArrayList<>(type.getInterfaces());
    type.getSuperclass().ifPresent(parents::add);
    judge(type, type.getName(), parents, events);
    for (JavaMember member : type.getMembers()) {
      if (isShown(member.getModifiers())) {
        judge(type, member.getFullName(), typesOf(member), events);
      }
    }
  }

  private static boolean isShown(JavaClass type) {
    return isShown(type.getModifiers())
        && type.getEnclosingClass().map(ShowOnlyUserTypes::isShown).orElse(true);
  }

  private static boolean isShown(Set<JavaModifier> modifiers) {
    return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
  }

  private static List<JavaType> typesOf(JavaMember member) {
    if (member instanceof JavaField field) {
      return List.of(field.getType());
    }
    JavaCodeUnit code = (JavaCodeUnit) member;
    List<JavaType> types = new ArrayList<>(code.getParameterTypes());
    types.add(code.getReturnType());
    return types;
  }

  private static void judge(
      JavaClass owner, String where, List<JavaType> types, ConditionEvents events) {
    for (JavaType type : types) {
      for (JavaClass named : type.getAllInvolvedRawTypes()) {
        if (isInternal(named.getBaseComponentType().getPackageName())) {
          events.add(SimpleConditionEvent.violated(owner, where + " shows " + named.getName()));
        }
      }
    }
  }

  private static boolean isInternal(String packageName) {
    return packageName.startsWith("io.hotpair.engine.internal")
        || packageName.startsWith("io.hotpair.engine.kernel")
        || packageName.startsWith("io.hotpair.transport")
        || packageName.startsWith("io.hotpair.journal");
  }
}
