// The disputes section of a proposal's page: existing disputes, and a link to open one.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { List } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { disputesView } from '#governance/disputes/dispute.view.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import {
  listVisibleDisputes,
  mayDisputeVote,
  previewPanel,
  type PanelPreview,
  summariseVoteDispute,
  whyCannotDispute,
} from './dispute.ts';
import { DisputeListItem } from './layout.tsx';

interface Props {
  readonly visit: Visit;
  readonly panel: PanelPreview;
}

/** Each person can dispute a vote only once, so tell them beforehand who would hear the dispute. */
export function WhoWouldRule({ visit, panel }: Props) {
  const { bench: words } = visit.words.disputes;
  if (panel.seats === 0)
    return (
      <>
        <p>
          <b>{words.nobody}</b> {words.instead}
        </p>
        {visit.viewer.member && (
          <p>
            <a href="/proposals/new?kind=grant-role&role=arbiter">{words.elect}</a>
          </p>
        )}
      </>
    );
  if (panel.arbiters.length === 0) return <p>{panel.isOfCouncil ? visit.words.council.judges : words.steward}</p>;
  const names = panel.arbiters.flatMap((person) => visit.nameOf(person) ?? []);
  return (
    <p>
      {words.arbiter} {names.length > 0 && words.among({ names: visit.say.list(names) })}
    </p>
  );
}

/** Who would judge is said on the form, unless nobody could. */
function OpenDisputeOffer({ visit, panel, vote }: Props & { readonly vote: ProposalRow }) {
  if (panel.seats === 0) return <WhoWouldRule visit={visit} panel={panel} />;
  return (
    <div class="acts">
      <ButtonLink variant="secondary" href={`/proposals/${vote.key}/dispute`}>
        {visit.words.disputes.open.title}
      </ButtonLink>
    </div>
  );
}

/** For the page's More, where a member would look for the way to dispute the vote. */
export function renderWhyCannotDispute(visit: Visit, vote: ProposalRow) {
  const closed = visit.viewer.member && whyCannotDispute(visit, vote);
  return closed && <p class="soft small dispute-closed">{visit.words.disputes.closed[closed]}</p>;
}

export async function renderProposalDisputes(visit: Visit, vote: ProposalRow) {
  if (vote.round === 0) return null;
  const { disputes: words } = visit.words;
  const tables = await visit.read(disputesView);
  const listed = listVisibleDisputes(visit, tables, vote);
  const isOffered = await mayDisputeVote(visit, tables, vote);
  if (listed.length === 0 && !isOffered) return null;
  return (
    <Section id="disputes" title={listed.length > 0 ? words.title : words.question}>
      {listed.length > 0 && (
        <List>
          {listed.map((dispute) => {
            const title = words.open.fields.irregularity.options[dispute.irregularity];
            return <DisputeListItem visit={visit} dispute={{ ...summariseVoteDispute(visit, dispute, vote), title }} />;
          })}
        </List>
      )}
      {isOffered && <OpenDisputeOffer visit={visit} panel={await previewPanel(visit, tables, vote)} vote={vote} />}
    </Section>
  );
}
