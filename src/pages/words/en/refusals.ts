// English refusals are written once, where they are declared, so pages and the API say the same thing.
import { declaredRejections } from '../../../kernel/index.ts';

export function refusals(name: string): string | undefined {
  const declaration = declaredRejections().get(name);
  if (!declaration) return undefined;
  const [, reason, rule] = declaration;
  return `${reason.charAt(0).toUpperCase()}${reason.slice(1)}. ${rule.replaceAll('`', '')}`;
}
