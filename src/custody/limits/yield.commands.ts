// The command with which the service adds to a yield. It has no route.
import type { Quantity } from '#kernel';

export class EnterYield {
  readonly protocol!: string;
  readonly clause!: string;
  readonly mass!: Quantity;
  readonly day!: string;
  readonly since!: number;
  readonly source!: string;
}
