package io.hotpair.engine.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The proof that the simulator's checks can fail: each rule that is broken on purpose is missed.
 */
@Tag("slow")
class BreaksTest {
  private static final long MOST_SEEDS = 20_000;

  /**
   * Worlds that catch what few do: the search begins there. Where a change has made other worlds of
   * them it goes on, for minutes; 'simulate --breaks --nodes 3' then says which catch it now.
   */
  private static final Map<Break, Long> RARE =
      Map.ofEntries(
          Map.entry(Break.ADMIT_BY_AN_EARLIER_VIEWS_REQUEST, 9095L),
          Map.entry(Break.ANSWER_A_QUESTION_FROM_THE_STATE_AT_HAND, 8161L),
          Map.entry(Break.FORGET_A_PROMISE, 7943L),
          Map.entry(Break.FORGET_TO_FORCE_WHAT_IT_HOLDS_WHEN_LEFT_ALONE, 4750L),
          Map.entry(Break.FORGET_TO_FORCE_A_CUT, 4592L),
          Map.entry(Break.ASK_FOR_THE_PREFIX_ONCE, 2890L),
          Map.entry(Break.ADMIT_BY_TELLING_ONLY_THE_PRIMARY, 2253L),
          Map.entry(Break.FORGET_THAT_A_HOST_LOST_ITS_POWER, 1613L),
          Map.entry(Break.DRAW_THE_SAME_NUMBER_TWICE, 1545L),
          Map.entry(Break.COLD_START_WITHOUT_A_ROLL_CALL, 1286L),
          Map.entry(Break.FORGET_THE_FORMER_MEMBERS, 1087L),
          Map.entry(Break.FORGET_TO_FORCE_BEFORE_A_SNAPSHOT, 1008L),
          Map.entry(Break.COUNT_A_HOLD_BEFORE_IT_IS_ALIGNED, 955L),
          Map.entry(Break.GIVE_UP_A_NEWCOMER_AFTER_ASKING_FOR_IT, 955L),
          Map.entry(Break.FORGET_TO_FORCE_WHAT_WAS_FOUND, 356L),
          Map.entry(Break.BELIEVE_A_VIEW_ADDRESSED_TO_AN_EARLIER_INCARNATION, 296L),
          Map.entry(Break.SEND_BEFORE_FORCING_WHEN_ALONE, 276L),
          Map.entry(Break.COUNT_AN_EARLIER_INCARNATIONS_ACKS, 167L),
          Map.entry(Break.TAKE_OVER_WITHOUT_ALL_MEMBERS, 165L),
          Map.entry(Break.FORGET_WHAT_A_DIRECTORY_HAD, 157L),
          Map.entry(Break.APPLY_BEFORE_FORCING_WHEN_ALONE, 155L),
          Map.entry(Break.FORGET_TO_FORCE_WHEN_ALONE, 143L),
          Map.entry(Break.FORGET_TO_FORCE_WHAT_THE_REGISTER_HAS, 138L),
          Map.entry(Break.FORGET_TO_FORCE_OUTPUTS_BEFORE_A_SNAPSHOT, 118L));

  private static final int NODES = 3;

  @ParameterizedTest
  @EnumSource(Break.class)
  @Execution(ExecutionMode.CONCURRENT)
  void shouldCatchADeliberateBreak(Break what) {
    BreakResult result = BreakResult.search(what, NODES, RARE.getOrDefault(what, 1L), MOST_SEEDS);
    System.out.println(result);
    assertTrue(result.isCaught(), result::toString);
  }

  @Test
  void shouldSurviveAnIsolatedPrimaryThatRemembersTheNodeItIsAdding() {
    for (long seed = 1; seed <= 20; seed++) {
      WorldResult result =
          Simulator.run(seed, NODES, 2, Set.of(Fault.LOSS), new IsolatedPrimary(), 0);
      assertFalse(result.isFailed(), () -> result.seed() + ": " + result.violation());
    }
  }

  /** Some breaks come with it, to be caught sooner. */
  @Test
  void shouldNotTakeItForABreakThatTheRegisterNamesAnotherMemberPrimary() {
    Set<Fault> faults = Set.of(PrimaryMoves.FAULTS);
    for (long seed = 1; seed <= 400; seed++) {
      WorldResult result = Simulator.run(seed, NODES, faults, new PrimaryMoves(), 0);
      assertFalse(result.isFailed(), () -> result.seed() + ": " + result.violation());
    }
  }
}
