// The list of calls for help, and the occasions for which a new one can be opened.
import type { CallDetails } from '../index.ts';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { newCallPath, type CauseDetails } from './occasions.ts';
import { CallLinkList } from './section.tsx';

interface Props {
  readonly visit: Visit;
  readonly calls: Page<CallDetails>;
  readonly causes: readonly CauseDetails[];
}

function OccasionsNeedingHelp({ visit, causes }: Props) {
  const { list, open } = visit.words.callsForHelp;
  return (
    <Section title={list.whatFor}>
      <p>{list.about}</p>
      <ul class="news">
        {causes.map((cause) => (
          <li>
            <a href={cause.href}>{cause.title}</a>
            <p class="acts">
              <ButtonLink href={newCallPath(cause)}>{open.title}</ButtonLink>
            </p>
          </li>
        ))}
      </ul>
      <p class="foot">
        <a href="/incidents">{list.incidents}</a>
        <a href="/gatherings">{visit.words.gatherings.title}</a>
        <a href="/rallies">{visit.words.guardians.rallies.title}</a>
      </p>
    </Section>
  );
}

export function CallListPage(props: Props) {
  const { visit, calls } = props;
  const { title, list } = visit.words.callsForHelp;
  return (
    <>
      <h1>
        <b>{title}</b>
      </h1>
      <div class="two">
        <section>
          {calls.rows.length === 0 && <p class="soft">{list.none}</p>}
          <CallLinkList visit={visit} calls={calls.rows} />
          <Pager visit={visit} next={calls.next} path="/calls-for-help" inline button />
        </section>
        {!visit.isPast && <OccasionsNeedingHelp {...props} />}
      </div>
    </>
  );
}
