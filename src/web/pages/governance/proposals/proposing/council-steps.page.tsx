// Leads through the two votes that make a council: the election of its stewards, and its powers.
import { hasCouncil, MIN_COUNCILLORS } from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Badge } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { type Measure, sharedTermOf } from '#governance/proposal-state/measure.ts';
import type { GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';
import { UNDER_WAY } from '#governance/protocol-status/rivals.queries.ts';
import { mayPropose, newProposalPath } from './links.ts';
import { COUNCIL_STEPS_PATH, startingPointPath } from './starts.tsx';

const UNDECIDED = ['submitted', 'deliberation', ...UNDER_WAY] as const;

const electsStewards = (measure: Measure): boolean => sharedTermOf(measure)?.role === 'steward';

const givesPowers = (measure: Measure): boolean => measure.kind === 'change-rules' && hasCouncil(measure.rules);

export function CouncilStepsPage(visit: Visit, governance: GovernanceTables) {
  const { starts, councilSteps: words } = visit.words.decisions.proposing;
  const { guide } = visit.words.today;
  const underWay = UNDECIDED.flatMap((state) => [...governance.proposal.scan({ state })]);
  const seats = String(Math.max(MIN_COUNCILLORS, [...visit.people.role.scan({ role: 'steward' })].length));
  const steps = [
    {
      ...words.election,
      href: newProposalPath({ kind: 'election', role: 'steward', seats, replacesHolders: 'true' }),
      proposed: underWay.find(({ measure }) => electsStewards(measure)),
      isDone: [...governance.proposal.scan({ state: 'enacted' })].some(({ measure }) => electsStewards(measure)),
    },
    {
      ...words.powers,
      href: startingPointPath('council'),
      proposed: underWay.find(({ measure }) => givesPowers(measure)),
      isDone: hasCouncil(visit.community?.rules),
    },
  ];
  const next = steps.find(({ proposed, isDone }) => !proposed && !isDone);
  return (
    <div class="slim">
      <Headline detail={words.lead}>
        <b>{starts['elect-council'][0]}</b>
      </Headline>
      {steps.map((step) => (
        <Section title={step.title}>
          <p>{step.about}</p>
          <p class="acts">
            {step.isDone && <Badge tone="good">{guide.done}</Badge>}
            {step.proposed && <a href={`/proposals/${step.proposed.key}`}>{guide.underWay}</a>}
            {!step.isDone && !step.proposed && (
              <ButtonLink variant={step === next ? 'primary' : 'secondary'} href={step.href}>
                {step.act}
              </ButtonLink>
            )}
          </p>
        </Section>
      ))}
    </div>
  );
}

/** On an election of stewards, while the charter gives them nothing to decide. */
export function PowersMissingNote({ visit, measure }: { readonly visit: Visit; readonly measure: Measure }) {
  const words = visit.words.decisions.proposing.councilSteps;
  if (!mayPropose(visit) || !electsStewards(measure) || hasCouncil(visit.community?.rules)) return null;
  return (
    <p class="wait no-print">
      {words.powerless} <a href={COUNCIL_STEPS_PATH}>{words.powers.title}</a>
    </p>
  );
}
