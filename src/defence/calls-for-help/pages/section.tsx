// The members-only section on an incident's or gathering's page that lists its calls for help and links to opening one.
import type { VNode } from 'preact';
import { callsView, listCalls, type CallDetails } from '../index.ts';
import { maySee } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { NeedList } from './needs.tsx';
import { newCallPath, type Cause } from './occasions.ts';
import { describeCallStatus } from './wording.ts';

export const CallLinkList = ({ visit, calls }: { readonly visit: Visit; readonly calls: readonly CallDetails[] }) =>
  calls.length === 0 ? null : (
    <ul class="news">
      {calls.map((call) => (
        <li>
          <a href={visit.to(`/calls-for-help/${call.key}`)}>{call.title}</a>
          <span>{describeCallStatus(visit, call)}</span>
        </li>
      ))}
    </ul>
  );

export const listCallsForSubject = async (visit: Visit, subject: string): Promise<readonly CallDetails[]> =>
  listCalls(await visit.read(callsView), visit.now, { subject, limit: 10 }).rows;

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
    <Section class="help" title={running?.title ?? words.section.title}>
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

/** The button that opens a call for a rally. Only members see it on the public list of rallies. */
export const RallyHelpButton = ({ visit, rally }: { readonly visit: Visit; readonly rally: string }) =>
  visit.viewer.member && !visit.isPast ? (
    <p class="acts">
      <ButtonLink variant="secondary" href={newCallPath({ occasion: 'rally', subject: rally })}>
        {visit.words.callsForHelp.open.title}
      </ButtonLink>
    </p>
  ) : null;
