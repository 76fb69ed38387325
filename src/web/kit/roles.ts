// Names a person's roles.
import type { Role } from '#kernel';
import type { Visit } from '../visit.ts';

/** The arguments for a text about somebody's roles. Portuguese words it differently for a member with no office. */
export const describeRoles = ({ words, say }: Visit, roles: readonly Role[]) => ({
  roles: say.list(roles.map((role) => words.joining.mine.roles[role])),
  isOnlyMember: roles.length === 1 && roles[0] === 'member',
});
