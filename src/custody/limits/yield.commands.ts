// The command that the service sends itself to add to a yield, which is the intake that an allocation clause divides
// among recipients. It has no route.
import type { Quantity } from '#kernel';

export class EnterYield {
  readonly protocol!: string;
  readonly clause!: string;
  readonly mass!: Quantity;
  readonly day!: string;
  readonly since!: number;
  readonly source!: string;
}
