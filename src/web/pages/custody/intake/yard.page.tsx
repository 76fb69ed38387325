// The server-rendered yard page. It works without scripts, and embeds the data that the offline app needs.
import { randomUUID } from 'node:crypto';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Radios } from '#web/kit/form.tsx';
import { MaterialPatterns } from '#web/kit/material.tsx';
import { NameQuestion } from '#web/kit/name-question.tsx';
import type { Visit } from '#web/visit.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { stockCountQuestionOf } from './refused.ts';
import {
  FindLotScreen,
  YardHomeScreen,
  TakeInScreen,
  createYardFormats,
  readLinkedFields,
  YARD_DATA,
  type Yard,
} from './screens/index.ts';
import { AuthorField } from '#web/kit/author.tsx';

export type ScreenName = 'home' | 'takeIn' | 'offer' | 'scan';

interface Props {
  readonly visit: Visit;
  readonly yard: Yard;
  readonly screen: ScreenName;
  readonly refusal: RefusalExplained | undefined;
}

/** Shows why the form was rejected: either a question to answer, or a refusal. */
function RejectionNotice({ visit, refusal, labels }: Parameters<typeof RefusalNotice>[0]) {
  const asked = stockCountQuestionOf(visit, visit.refused?.rejection);
  if (!asked) return <RefusalNotice visit={visit} refusal={refusal} labels={labels ?? {}} />;
  const { text, yes, no } = asked.question;
  return (
    <div class="yours yard-ask" role="alert" tabindex={-1} autofocus>
      <Radios
        visit={visit}
        name="inCount"
        label={text}
        hint={asked.why}
        options={Object.entries({ yes, no })}
        required
      />
    </div>
  );
}

function CurrentScreen({ visit, yard, screen, refusal }: Props) {
  const say = createYardFormats(yard, { ...visit.words.custody.intake, locale: visit.say.locale });
  const listing = { yard, say, hrefOf: (lot: string) => `/lots/${lot}` };
  if (screen === 'home') return <YardHomeScreen {...listing} />;
  if (screen !== 'takeIn') return <FindLotScreen {...listing} title={say.words[screen].title} />;
  const { refused, query } = visit;
  const { source, place, material: what, tare, into: heap, when } = say.words.takeIn;
  const labels = {
    amount: say.words.scale,
    material: what,
    newMaterial: what,
    name: what,
    wasteCode: say.words.takeIn.wasteCode,
    source,
    newSource: source,
    broughtBy: say.words.members.who,
    newPlace: place,
    tare,
    otherTare: tare,
    into: heap,
    when,
  };
  return (
    <TakeInScreen
      yard={yard}
      say={say}
      typed={refused ? Object.fromEntries(refused.typed) : readLinkedFields(query)}
      cameBack={refused !== undefined}
    >
      <input type="hidden" name="idempotency-key" value={randomUUID()} />
      <AuthorField />
      <RejectionNotice visit={visit} refusal={refusal} labels={labels} />
      <NameQuestion visit={visit} />
    </TakeInScreen>
  );
}

export function YardPage(props: Props) {
  // Escape every <, so that user-written text cannot close the script element.
  const json = JSON.stringify(props.yard).replaceAll('<', '\\u003c');
  return (
    <>
      <div class="yard">
        <MaterialPatterns codes={props.yard.materials.map(({ id }) => id)} />
        <CurrentScreen {...props} />
      </div>
      <script type="application/json" id={YARD_DATA} dangerouslySetInnerHTML={{ __html: json }} />
    </>
  );
}

export function YardMembersOnlyNotice({ visit, title }: { readonly visit: Visit; readonly title: string }) {
  const { viewer } = visit;
  const { frame } = visit.words;
  const { intake } = visit.words.custody;
  return (
    <>
      <h1>
        <b>{title}</b>
      </h1>
      <p class="big">{viewer.member ? intake.presentOnly : intake.membersOnly}</p>
      {viewer.person === undefined && (
        <p>
          <ButtonLink href={visit.signInPath}>{frame.signIn}</ButtonLink>
        </p>
      )}
    </>
  );
}
