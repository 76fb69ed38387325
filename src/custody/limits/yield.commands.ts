// What the service does about yields; no route takes it.
import type { Quantity } from '#kernel';

export class EnterYield {
  readonly protocol!: string;
  readonly clause!: string;
  readonly mass!: Quantity;
  readonly day!: string;
  readonly since!: number;
  readonly source!: string;
}
