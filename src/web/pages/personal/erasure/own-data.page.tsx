// A person's data on a shared phone, oldest entry first.
import type { OwnEntry } from '#personal/erasure/own-data.ts';
import { Headline } from '#web/kit/headline.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { heading, Value } from '#web/site/frame/readable.tsx';
import type { Visit } from '#web/visit.ts';
import { actName } from '#web/words/event-texts.ts';

interface Props {
  readonly visit: Visit;
  readonly entries: readonly OwnEntry[];
  readonly next: number | undefined;
}

/** Other people's texts and secret ballots stay encrypted, which is nothing to read. */
const isEncrypted = (value: unknown): boolean => typeof value === 'string' && /^(sealed|secret)\.\S+$/.test(value);

function Entry({ visit, entry: { type, time, by, data } }: { readonly visit: Visit; readonly entry: OwnEntry }) {
  const isOwn = by === visit.viewer.person;
  const fields = Object.fromEntries(Object.entries(data).filter(([, value]) => !isEncrypted(value)));
  return (
    <Section title={(isOwn && actName(visit.words, type)) || heading(type)}>
      <p class="soft">{visit.say.moment(time)}</p>
      <Value visit={visit} value={isOwn ? fields : { by, ...fields }} depth={0} />
    </Section>
  );
}

export function OwnDataPage({ visit, entries, next }: Props) {
  const { ownData: words } = visit.words.phone;
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to('/my-page')}>{visit.words.joining.mine.back}</a>
      </p>
      <Headline detail={`${words.why} ${words.elsewhere}`}>
        <b>{words.title}</b>
      </Headline>
      {entries.map((entry) => (
        <Entry visit={visit} entry={entry} />
      ))}
      <Pager visit={visit} next={next} class="foot" />
    </div>
  );
}
