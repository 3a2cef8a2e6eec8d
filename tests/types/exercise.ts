// A program written for a release still compiles, and the later kinds of exercises have their own types. `tsc` checks it.
import { exercise, type Exercise, type LaterExercise } from '../../www/pkg/fast/fast.js';

type Equal<A, B> = [A, B] extends [B, A] ? true : false;
type Holds<Claim extends true> = Claim;
type Released =
  | 'legal-log'
  | 'coexist'
  | 'who-can-win'
  | 'commit-index'
  | 'safe-to-apply'
  | 'what-next'
  | 'broken-rule'
  | 'linearizable'
  | 'order-steps'
  | 'make-it-happen'
  | 'availability'
  | 'split-vote';

const named = exercise('coexist', 1, 1);
const fromText = exercise(location.hash, 1, 1);
const fromAny = exercise(JSON.parse(location.hash), 1, 1);
const later = exercise('retry', 1, 1);

export type Checks = [
  Holds<Equal<Exercise['kind'], Released>>,
  Holds<Equal<typeof named | typeof fromText | typeof fromAny | ReturnType<typeof exercise>, Exercise>>,
  Holds<Equal<typeof later, LaterExercise>>,
];
