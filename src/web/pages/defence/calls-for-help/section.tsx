// The section on an incident's or gathering's page that lists its calls for help, and lets members open one.
import type { VNode } from 'preact';
import { callsView, listCalls, type CallDetails, callLinkPath, type Keys } from '#defence/calls-for-help';
import { maySee } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { NeedList } from './needs.tsx';
import { newCallPath, type Cause } from './occasions.ts';
import { describeCallStatus } from './wording.ts';
import { Badge, List, ListItem } from '#web/kit/list.tsx';

const TONES = { open: 'due', enough: 'good', ended: undefined } as const;

export const CallLinkList = ({ visit, calls }: { readonly visit: Visit; readonly calls: readonly CallDetails[] }) =>
  calls.length === 0 ? null : (
    <List>
      {calls.map((call) => (
        <ListItem
          title={call.title}
          href={visit.to(`/calls-for-help/${call.key}`)}
          detail={call.state === 'ended' ? visit.say.day(call.endedAt ?? call.until) : describeCallStatus(visit, call)}
        >
          <Badge tone={TONES[call.state]}>{visit.words.callsForHelp.badges[call.state]}</Badge>
        </ListItem>
      ))}
    </List>
  );

export const listCallsForSubject = async (visit: Visit, subject: string): Promise<readonly CallDetails[]> =>
  listCalls(await visit.read(callsView), visit.now, { subject, limit: 10 }).rows;

/** What outsiders see of a gathering's calls. A page of the past has none, or it would publish their links for ever. */
export async function renderPublicCalls(visit: Visit, gathering: string, keys: Keys): Promise<VNode[]> {
  const calls = visit.isPast ? [] : await listCallsForSubject(visit, gathering);
  return calls
    .filter(({ isPublic, state }) => isPublic && state !== 'ended')
    .map((call) => (
      <Section class="help" title={call.title}>
        <NeedList visit={visit} board={call} />
        <p class="acts">
          <ButtonLink
            href={callLinkPath(keys, call.key)}
            variant={call.state === 'open' ? 'primary' : 'secondary'}
            rel="nofollow"
          >
            {visit.words.callsForHelp.section[call.state === 'open' ? 'offer' : 'go']}
          </ButtonLink>
        </p>
      </Section>
    ));
}

export async function renderCallsForHelpSection(
  visit: Visit,
  cause: Cause & { readonly mayCall: boolean },
): Promise<VNode | null> {
  if (!maySee(visit.viewer, ['community'])) return null;
  const words = visit.words.callsForHelp;
  const calls = await listCallsForSubject(visit, cause.subject);
  const running = calls.find(({ state }) => state !== 'ended');
  const mayCall = cause.mayCall && !running && !visit.isPast && visit.viewer.member;
  if (calls.length === 0 && !mayCall) return null;
  return (
    <Section class="help" title={running?.title ?? words.title}>
      {running && (
        <>
          <NeedList visit={visit} board={running} />
          <p class="acts">
            <ButtonLink href={visit.to(`/calls-for-help/${running.key}`)}>{words.section.go}</ButtonLink>
          </p>
        </>
      )}
      <CallLinkList visit={visit} calls={calls.filter((call) => call !== running)} />
      {mayCall && (
        <>
          <p>{words.section.about}</p>
          <p class="acts">
            <ButtonLink variant="secondary" href={newCallPath(cause)}>
              {words.open.title}
            </ButtonLink>
          </p>
        </>
      )}
    </Section>
  );
}
