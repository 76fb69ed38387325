// The reader's roles on My page, each with the way to step down.
import { listRoleHolders, minimumHoldersOf, type Office } from '#community';
import { HeldRoleItem, inOrderOfOffice, roleTitleOf } from '#community/membership/pages/held-role.tsx';
import { List } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

/** Whether the role would have fewer holders than the charter requires if one of them stepped down. */
function needsSuccessor({ community, people, viewer }: Visit, role: Office): boolean {
  const minimum = community ? minimumHoldersOf(community.rules, role) : 0;
  if (minimum === 0) return false;
  const { rows } = listRoleHolders(people, viewer, () => undefined, { role, limit: 200 });
  return rows.filter(({ resting }) => !resting).length <= minimum;
}

export function OwnRolesSection({ visit }: { readonly visit: Visit }) {
  const { people, viewer, open, isPast } = visit;
  const { member: words } = visit.words.standing;
  const { rows } = listRoleHolders(people, viewer, open, { person: viewer.person ?? '' });
  if (rows.length === 0) return null;
  return (
    <Section id="roles" title={words.does}>
      <List>
        {inOrderOfOffice(rows).map((held) => {
          const { role, resting } = held;
          if (isPast || resting) return <HeldRoleItem visit={visit} role={held} />;
          if (needsSuccessor(visit, role)) {
            const note = (
              <>
                {words.indispensable} <a href={`/proposals/new?kind=grant-role&role=${role}`}>{words.successor}</a>
              </>
            );
            return <HeldRoleItem visit={visit} role={held} note={note} />;
          }
          return (
            <HeldRoleItem visit={visit} role={held}>
              <a href={`/roles/${role}/resignation`} aria-label={words.layDownOf({ role: roleTitleOf(visit, role) })}>
                {words.layDown}
              </a>
            </HeldRoleItem>
          );
        })}
      </List>
    </Section>
  );
}
