// Names the members who have no sign-in yet, and shows a steward the way to sign each of them in.
import type { Visit, Words } from '../visit.ts';
import { ButtonLink } from './button-link.tsx';
import { List, ListItem } from './list.tsx';
import { sortByName } from './order.ts';

export const WITHOUT_SIGN_IN = { status: 'member', onPaper: true } as const;

type RelinkingRow = ReturnType<Visit['people']['relinking']['require']>;

/** Whether somebody has opened their link, and still waits for a second person to confirm who they are. */
export const isUnconfirmed = ({ claimedBy, identity, expiresAt }: RelinkingRow, { now }: Visit): boolean =>
  claimedBy.length > 0 && identity === null && now < expiresAt;

const hasAnyToShow = ({ viewer, isPast, people }: Visit): boolean =>
  viewer.member && !isPast && people.member.list({ where: WITHOUT_SIGN_IN, limit: 1 }).rows.length > 0;

/** How a member gets their first sign-in, and from which vote it counts. The rule is `mayVoteOnline`. */
export function explainSignIn(visit: Visit): string {
  const { how, askSteward, counts } = visit.words.people.withoutSignIn;
  return `${visit.actsAs('steward') ? how : askSteward} ${counts}`;
}

function SignInItem({ visit, id, name }: { readonly visit: Visit; readonly id: string; readonly name: string }) {
  const words = visit.words.people.withoutSignIn;
  if (!visit.actsAs('steward')) return <ListItem title={name} />;
  const relinking = visit.people.relinking.get(id);
  if (relinking && isUnconfirmed(relinking, visit))
    return <ListItem title={name} href="/relinkings" detail={words.unconfirmed} />;
  return (
    <ListItem title={name}>
      <ButtonLink variant="secondary" href={`/persons/${id}/relinking`} aria-label={`${words.act}: ${name}`}>
        {words.act}
      </ButtonLink>
    </ListItem>
  );
}

/** Lists only the newest `limit` of them, because a town can have thousands. */
export function SignInList({ visit, limit = 20 }: { readonly visit: Visit; readonly limit?: number }) {
  if (!hasAnyToShow(visit)) return null;
  const words = visit.words.people.withoutSignIn;
  const { rows } = visit.people.member.list({ where: WITHOUT_SIGN_IN, order: 'newest', limit: limit + 1 });
  const listed = sortByName(rows.slice(0, limit).map(({ key }) => ({ id: key, name: visit.capitalisedName(key) })));
  return (
    <>
      <p>{explainSignIn(visit)}</p>
      <List>
        {listed.map((one) => (
          <SignInItem visit={visit} {...one} />
        ))}
        {rows.length > limit && <ListItem title={words.others} href="/members" />}
      </List>
    </>
  );
}

export type SignInNeed = keyof Words['people']['withoutSignIn']['needs'];

interface NoteProps {
  readonly visit: Visit;
  /** What they need a sign-in for. Leave it out if the page says so itself. */
  readonly need?: SignInNeed;
  readonly open?: boolean;
}

/** Goes next to any list that leaves these members out. It shows nothing if everybody has a sign-in. */
export function WithoutSignIn({ visit, need, open = false }: NoteProps) {
  if (!hasAnyToShow(visit)) return null;
  const words = visit.words.people.withoutSignIn;
  return (
    <details class="without-sign-in" open={open}>
      <summary>{need ? words.notListed : words.title}</summary>
      {need && <p>{words.needs[need]}</p>}
      <SignInList visit={visit} />
    </details>
  );
}

/** The same as a link, for the yard's screens, which the browser renders. */
export function linkToSignIns(visit: Visit) {
  const href = visit.actsAs('steward') ? '/register/sign-ins' : '/members';
  return hasAnyToShow(visit) ? { text: visit.words.people.withoutSignIn.notListed, href } : undefined;
}
