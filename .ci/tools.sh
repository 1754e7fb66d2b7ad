# The oldest build of Java 25 there.
other_jdk=25.0.1
