// An account at an external issuer is not enough to found the community. It also takes a code that only the operator sees.
import { computeSignedCode, isSameCode, SIGN_IN_KEY } from '#kernel';
import type { Secrets } from '#runtime';

type Keys = Pick<Secrets, 'key'>;

export const deriveFoundingCode = (keys: Keys): string => computeSignedCode(keys.key(SIGN_IN_KEY), 'founding');

export const isFoundingCode = (keys: Keys, code = ''): boolean => isSameCode(code, deriveFoundingCode(keys));
