// The list of calls for help, with those that were decided by a vote and the occasions for a new one.
import { mayPropose, newProposalPath } from '#web/pages/governance/proposals/proposing/links.ts';
import type { MandateRow } from '#web/pages/governance/mandates/ratification.tsx';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { CallDetails } from '#defence/calls-for-help';
import { newCallPath, type CauseDetails } from './occasions.ts';
import { CallLinkList } from './section.tsx';
import { readsCommunity } from '#kernel';

interface Props {
  readonly visit: Visit;
  /** How many calls are running, voted ones included. */
  readonly running: number;
  readonly calls: Page<CallDetails>;
  readonly voted: Page<MandateRow<'rally'>>;
  readonly causes: readonly CauseDetails[];
}

function VotedCalls({ visit, voted }: Props) {
  const { callsForHelp, guardians, defence } = visit.words;
  const { on, over } = guardians.rallies;
  return (
    <Section id="voted" title={callsForHelp.list.voted}>
      <List>
        {voted.rows.map(({ key, title, purpose, place, until }) => (
          <ListItem
            title={title}
            href={visit.to(`/proposals/${key}`)}
            detail={
              <>
                {(visit.now < until ? on : over)({ place, until: visit.formatDeadline(until) })}{' '}
                <UserText as="span">{purpose}</UserText>
              </>
            }
          />
        ))}
      </List>
      <Pager visit={visit} next={voted.next} param="voted" anchor="voted" label={defence.older} class="foot" />
    </Section>
  );
}

function OccasionsNeedingHelp({ visit, causes }: Props) {
  const { list, open } = visit.words.callsForHelp;
  return (
    <Section title={list.whatFor}>
      <List>
        {causes.map((cause) => (
          <ListItem title={cause.title} href={cause.href}>
            <ButtonLink variant="secondary" href={newCallPath(cause)}>
              {open.title}
            </ButtonLink>
          </ListItem>
        ))}
      </List>
    </Section>
  );
}

export function CallListPage(props: Props) {
  const { visit, running, calls, voted, causes } = props;
  const {
    callsForHelp: { list },
    defence,
  } = visit.words;
  const actions = mayPropose(visit) && (
    <More visit={visit}>
      <a href={newProposalPath({ kind: 'mandate-rally' })}>{list.propose}</a>
    </More>
  );
  return (
    <>
      <Headline detail={readsCommunity(visit.viewer) ? list.about : list.onlyVoted} actions={actions}>
        <Phrase of={list.heading({ count: running })} />
      </Headline>
      <div class="two">
        <div>
          {calls.rows.length > 0 && (
            <section>
              <CallLinkList visit={visit} calls={calls.rows} />
              <Pager visit={visit} next={calls.next} label={defence.older} class="foot" />
            </section>
          )}
          {voted.rows.length > 0 && <VotedCalls {...props} />}
        </div>
        {causes.length > 0 && <OccasionsNeedingHelp {...props} />}
      </div>
    </>
  );
}
