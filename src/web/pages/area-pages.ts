import type { Type } from '@nestjs/common';

/** One area's part of `WebModule`. */
export interface AreaPages {
  /** Page controllers and forms. */
  readonly controllers: readonly Type[];
  /** What they inject, besides the service's providers. */
  readonly providers: readonly Type[];
}
