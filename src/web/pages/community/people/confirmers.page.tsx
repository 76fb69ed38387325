// Says who has to confirm a relinking, and leads to a vote if that person has vanished or there is nobody.
import {
  awaitsFirstIdentity,
  findConfirmers,
  listActiveStewards,
  minimumHoldersOf,
  requiredSponsors,
  type RelinkingShown,
} from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly of: Pick<RelinkingShown, 'person' | 'movedBy'>;
}

/** A recall helps only if the charter can spare the steward, and lets a member confirm afterwards. */
function wouldRecallHelp({ people, community }: Visit, person: string): boolean {
  if (community?.rules.recovery === undefined || awaitsFirstIdentity(people, person)) return false;
  return listActiveStewards(people).length > minimumHoldersOf(community.rules, 'steward');
}

/** Leads to the recall of `steward`, or without one to the election of another. */
function VoteOnStewards({ visit, steward }: { readonly visit: Visit; readonly steward: string | undefined }) {
  const { second: words } = visit.words.standing.relinking;
  const name = steward === undefined ? undefined : { steward: visit.name(steward) };
  const query = name ? `kind=recall-role&person=${steward}` : 'kind=grant-role';
  return (
    <>
      <p>{name ? words.recallHow(name) : words.electHow}</p>
      <p class="acts">
        <ButtonLink variant="secondary" href={`/proposals/new?${query}&role=steward`}>
          {name ? words.recall(name) : words.elect}
        </ButtonLink>
      </p>
      <p class="soft">{words.support({ count: requiredSponsors(visit.community?.rules ?? {}) })}</p>
    </>
  );
}

/** Leads to the setting that lets a member confirm, if the charter lacks it and it would help. */
function OrChangeCharter({ visit, of }: Props) {
  if (visit.community?.rules.recovery !== undefined || awaitsFirstIdentity(visit.people, of.person)) return null;
  const { second: words } = visit.words.standing.relinking;
  return (
    <p>
      {words.charterHow} <a href="/charter/rules/recovery">{words.charter}</a>
    </p>
  );
}

export function WhoConfirms({ visit, of }: Props) {
  const { second: words } = visit.words.standing.relinking;
  const { stewards, isAnyMember } = findConfirmers(visit.people, of);
  const [only] = stewards;
  if (isAnyMember) return <p>{words.members}</p>;
  if (stewards.length > 1) return <p>{words.stewards}</p>;
  if (only === undefined)
    return (
      <>
        <p>
          <b>{words.nobody}</b> {!awaitsFirstIdentity(visit.people, of.person) && words.operator}
        </p>
        <VoteOnStewards visit={visit} steward={undefined} />
        <OrChangeCharter visit={visit} of={of} />
      </>
    );
  const steward = visit.name(only);
  return (
    <>
      <p>{words.only({ steward })}</p>
      <details class="vanished">
        <summary>{words.vanished({ steward })}</summary>
        <VoteOnStewards visit={visit} steward={wouldRecallHelp(visit, of.person) ? only : undefined} />
        <OrChangeCharter visit={visit} of={of} />
      </details>
    </>
  );
}
