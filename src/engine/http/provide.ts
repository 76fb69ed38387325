// Factory providers whose arguments and result are type-checked.
import type { FactoryProvider } from '@nestjs/common';

/** A class, which may be abstract or have a private constructor. */
type Token<T> = Function & { readonly prototype: T };

type Instances<Tokens> = { [K in keyof Tokens]: Tokens[K] extends Token<infer T> ? T : never };

/** A factory returns undefined for what the configuration has no use for. Inject that with `@Optional()`. */
export const provide = <T, const Tokens extends readonly Token<unknown>[]>(
  token: Token<T>,
  inject: Tokens,
  useFactory: (...injected: Instances<Tokens>) => NoInfer<T> | Promise<NoInfer<T>> | undefined,
): FactoryProvider => ({ provide: token, inject: [...inject], useFactory });
