// The page that shows who still needs a letter, and the printable letters.
import { pickNoticeLanguage } from '#community';
import { runInSteps, type Download } from '#http';
import { msOfDuration } from '#kernel';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { renderEach } from '#web/kit/render-each.ts';
import { QrCode } from '#web/kit/qr.tsx';
import { isLocalOrigin } from '../people/shareable-origin.ts';
import { Formats } from '#web/formats.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { wordsIn } from '#web/site/words.ts';
import type { LetterMade, Letters } from './letters.ts';

const hasPaperVotes = ({ community }: Visit): boolean => msOfDuration(community?.rules.canvass ?? {}) > 0;

export function LettersPage({
  visit,
  letters,
  contact,
}: {
  readonly visit: Visit;
  readonly letters: Letters;
  readonly contact: string | undefined;
}) {
  const { say } = visit;
  const { letters: words } = visit.words.register;
  const [who, cannot] = words.waiting({ formatted: say.number(letters.waiting), count: letters.waiting });
  const next = letters.without.length;
  const asked = contact ?? '';
  return (
    <div class="slim">
      <Headline detail={letters.waiting > 0 && (hasPaperVotes(visit) ? `${words.how} ${words.paper}` : words.how)}>
        <b>{who}</b> {cannot}
      </Headline>
      <ErrorSummary visit={visit} labels={{ contact: words.contact }} />
      {next > 0 && (
        <PostForm action="/register/letters" class="yours">
          <Field visit={visit} name="contact" label={words.contact} hint={words.contactHint} value={asked} required />
          <button class="btn wide">{words.make({ formatted: say.number(next), count: next })}</button>
        </PostForm>
      )}
      {letters.claimed > 0 && (
        <Section title={words.claimed({ formatted: say.number(letters.claimed), count: letters.claimed })}>
          <p>
            <a href="/relinkings">{words.confirmThem}</a>
          </p>
        </Section>
      )}
      {letters.own.length > 0 && (
        <Section title={words.made({ formatted: say.number(letters.own.length), count: letters.own.length })}>
          <form action="/register/letters">
            <input type="hidden" name="since" value="0" />
            <div class="field">
              <label for="again">{words.contact}</label>
              <input class="f" id="again" name="contact" value={asked} required />
            </div>
            <div class="acts">
              <button class="btn line">{words.again}</button>
            </div>
          </form>
        </Section>
      )}
      {letters.others > 0 && (
        <p class="soft">{words.byOthers({ formatted: say.number(letters.others), count: letters.others })}</p>
      )}
    </div>
  );
}

/** One printable letter. It is in the community's language, because the recipient has not chosen a language yet. */
function PrintableLetter({
  visit,
  letter: { person, code, until },
  contact,
  site,
}: {
  readonly visit: Visit;
  readonly letter: LetterMade;
  readonly contact: string;
  readonly site: string;
}) {
  const { name = '', language = null, timeZone = 'UTC' } = visit.community ?? {};
  const spoken = pickNoticeLanguage(language);
  const {
    register: { letter: words },
  } = wordsIn(spoken);
  const say = new Formats(spoken, timeZone, visit.say.now);
  const [your, here] = words.subject({ community: name });
  return (
    <article class="letter" lang={spoken}>
      <p class="to">{visit.name(person)}</p>
      <h2>
        {your} <b>{here}</b>
      </h2>
      <p>{words.why({ community: name })}</p>
      <div class="way">
        <QrCode text={`${site}/letter#${code}`} label={words.qr} />
        <div>
          <p>
            <b>{words.scan}</b>
          </p>
          <p>
            {words.orOpen}
            <b class="site">{`${site.replace(/^https:\/\//, '')}/letter`}</b>
            {words.andType}
          </p>
          <p class="code">{code}</p>
        </div>
      </div>
      <p>{words.afterwards}</p>
      <p>
        {words.until({ day: say.end.date(until) })} {hasPaperVotes(visit) && words.paper}
      </p>
      <p class="ask">
        <b>{words.questions}</b> {contact}
      </p>
    </article>
  );
}

export async function PrintableLettersPage({
  visit,
  letters,
  contact,
  site,
  pause,
}: {
  readonly visit: Visit;
  readonly letters: readonly LetterMade[];
  readonly contact: string;
  readonly site: string;
  readonly pause: Download['pause'];
}) {
  const { say } = visit;
  const { letters: words } = visit.words.register;
  const [n, ready] = words.ready({ formatted: say.number(letters.length), count: letters.length });
  const inOrder = letters.toSorted((a, b) => visit.name(a.person).localeCompare(visit.name(b.person), say.language));
  const renderLetter = (letter: LetterMade) => (
    <PrintableLetter visit={visit} letter={letter} contact={contact} site={site} />
  );
  const printed = await runInSteps(renderEach(inOrder, renderLetter), pause);
  return (
    <>
      <div class="no-print">
        <p class="when">
          <a href={`/register/letters?${new URLSearchParams({ contact })}`}>{words.back}</a>
        </p>
        <Headline detail={words.print}>
          <b>{n}</b> {ready}
        </Headline>
        <p>{words.secret}</p>
        {isLocalOrigin(site) && <p class="wrong">{words.hereAlone}</p>}
      </div>
      <div dangerouslySetInnerHTML={printed} />
    </>
  );
}
