// The offices that members can hold.
import type { Role } from '#kernel';

/**
 * The roles that can be granted and recalled, with or without a fixed term. `member` is not among them, because every
 * member has it automatically.
 */
export const OFFICES = [
  'steward',
  'keeper',
  'guardian',
  'chronicler',
  'auditor',
  'arbiter',
] as const satisfies readonly Role[];
export type Office = (typeof OFFICES)[number];

export const officesAmongRoles = ({ roles }: { readonly roles: readonly Role[] }): Office[] =>
  OFFICES.filter((role) => roles.includes(role));
