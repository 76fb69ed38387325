// A role in a list of somebody's roles: what it is for, and since when they have held it.
import type { ComponentChildren } from 'preact';
import { OFFICES, type HolderShown, type Office } from '#community';
import { ListItem } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';

export const capitalise = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

export const inOrderOfOffice = (roles: readonly HolderShown[]): readonly HolderShown[] =>
  roles.toSorted((a, b) => OFFICES.indexOf(a.role) - OFFICES.indexOf(b.role));

export const roleTitleOf = ({ words }: Visit, role: Office): string => capitalise(words.joining.mine.roles[role]);

export const successorPath = (role: Office): string => `/proposals/new?kind=election&role=${role}`;

interface Props {
  readonly visit: Visit;
  readonly role: HolderShown;
  readonly note?: ComponentChildren;
  /** Shown at the right. */
  readonly children?: ComponentChildren;
}

export function HeldRoleItem({ visit, role: { role, grantedAt, until, proposal, resting }, note, children }: Props) {
  const { say } = visit;
  const { member: words } = visit.words.standing;
  const { proposing } = visit.words.decisions;
  const term = [
    words.since({ day: say.day(grantedAt) }),
    ...(until === null ? [] : [words.until({ day: say.end.day(until) })]),
  ].join(', ');
  const detail = (
    <>
      {proposing.roles[role][1]} {resting && words.resting} {until !== null && until <= visit.now && words.staysOn}
      <br />
      {proposal === null ? (
        capitalise(term)
      ) : (
        <>
          <a href={visit.to(`/proposals/${proposal}`)}>{words.byVote}</a>, {term}
        </>
      )}
      {note && <br />}
      {note}
    </>
  );
  return (
    <ListItem title={<b>{roleTitleOf(visit, role)}</b>} detail={detail}>
      {children}
    </ListItem>
  );
}
