// Today for somebody who represents an outside party.
import { describeEndedAccess } from '#web/ended-access.ts';
import type { ComponentChildren } from 'preact';
import { mayRequestMaterial } from '#web/pages/custody/handovers/ask-link.tsx';
import { ownFacilityLinks } from '#web/pages/custody/runs/facilities/own-facility-links.ts';
import { renderOwnRelinking } from '#web/pages/community/people/announcement.page.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { markIfAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { hasNoAccount } from '#custody';
import { Columns } from './columns.page.tsx';
import { renderEntries } from './entries.page.tsx';
import type { Entry } from './entries.ts';
import type { OutsideShown } from './outside.ts';
import { Greeting, ToDoList } from './to-do.page.tsx';
import type { ToDo } from './to-do.ts';

interface Props {
  readonly visit: Visit;
  readonly toDos: readonly ToDo[];
  readonly own: OutsideShown;
}

function requestEntries(visit: Visit, { asked }: OutsideShown): Entry[] {
  const answers = { ...visit.words.today.answers, ended: () => visit.words.custody.handovers.loads.ended };
  const describe = ({ state, holder }: OutsideShown['asked'][number]): string => {
    const isStuck = state === 'open' && hasNoAccount(visit, holder);
    return (isStuck ? visit.words.materials.request.unanswerable : answers[state])({ holder: visit.name(holder) });
  };
  return asked.map((one) => ({
    subject: one.request,
    href: `/requests/${one.request}`,
    title: one.material,
    detail: `${describe(one)} · ${visit.say.day(one.at)}`,
  }));
}

const refusalEntries = (visit: Visit, { refused }: OutsideShown): Entry[] =>
  refused.map(({ attempt, material, quantity, at, because, isUpheld }) => ({
    subject: attempt,
    href: `/refused-requests/${attempt}`,
    title: `${material}, ${visit.formatWeighed(quantity)}`,
    detail: [
      because && markIfAnnulled(visit.words, because, visit.words.today.refusedBy({ rule: because.title })),
      visit.say.day(at),
      isUpheld && visit.words.defence.upheld.mark,
    ]
      .filter(Boolean)
      .join(' · '),
  }));

export function Outside({ visit, toDos, own }: Props) {
  const { today, custody } = visit.words;
  const parties = visit.say.list(own.parties.map((party) => visit.name(party)));
  const actions: ComponentChildren[] = [
    mayRequestMaterial(visit) && (
      <ButtonLink variant={toDos.length > 0 ? 'secondary' : 'primary'} href="/requests/new">
        {custody.handovers.asking.title}
      </ButtonLink>
    ),
    ...ownFacilityLinks(visit).map(({ href, text }) => (
      <ButtonLink variant="secondary" href={href}>
        {text}
      </ButtonLink>
    )),
  ];
  const allRefusals = <a href={visit.to('/refused-requests')}>{today.allRefusals}</a>;
  return (
    <>
      <Headline actions={actions.some(Boolean) && actions}>
        {toDos.length > 0 ? (
          <Greeting visit={visit} count={toDos.length} />
        ) : (
          <Phrase of={today.nothingWaits({ parties })} />
        )}
      </Headline>
      <Columns
        main={[
          !visit.isPast && renderOwnRelinking(visit),
          toDos.length > 0 && <ToDoList visit={visit} toDos={toDos} />,
          renderEntries(visit, today.asked({ parties }), requestEntries(visit, own)),
        ]}
        side={[renderEntries(visit, today.refusedYou, refusalEntries(visit, own), allRefusals)]}
      />
    </>
  );
}

/** For whoever has lost their last appointment, and now gets the visitors' page. */
export function renderEndedAccess(visit: Visit) {
  const ended = describeEndedAccess(visit);
  return ended && <p class="wait">{ended}</p>;
}
