// The reader's roles on My page, each with the way to step down.
import { listActiveHolders, listRoleHolders, needsSuccessor, type Office } from '#community';
import {
  HeldRoleItem,
  inOrderOfOffice,
  roleTitleOf,
  successorPath,
} from '#web/pages/community/membership/held-role.tsx';
import { List } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

function isIndispensable({ community, people, viewer }: Visit, role: Office): boolean {
  const others = listActiveHolders(people, role).filter(
    (person) => person !== viewer.person && people.member.get(person)?.status === 'member',
  );
  return viewer.member && community !== undefined && needsSuccessor(community.rules, role, others);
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
          if (isIndispensable(visit, role)) {
            const note = (
              <>
                {words.indispensable} <a href={successorPath(role)}>{words.successor}</a>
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
