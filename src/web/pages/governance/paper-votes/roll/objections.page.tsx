// The page for inspecting a roll: members look people up, object, and read the stewards' findings.
import type { Subject } from '#web/command-form/form.page.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { MAX_LISTED, type Named } from '#web/kit/members.ts';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { PeopleSearchForm } from '../people-search.tsx';
import { SubpageHeading } from '../heading.tsx';
import {
  objectionsPath,
  objectionFormPath,
  type ObjectionOnPage,
  type OpenRoll,
  type InspectionStage,
} from './open-roll.ts';

interface Props {
  readonly visit: Visit;
  readonly of: Subject & { readonly row: ProposalRow };
  readonly roll: OpenRoll;
  readonly people: readonly Named[];
}

export function describeInspectionStage(visit: Visit, stage: InspectionStage): string {
  const words = visit.words.polling.roll.stage;
  return 'until' in stage ? words[stage.is]({ until: visit.formatDeadline(stage.until) }) : words[stage.is];
}

export function ObjectionText({ visit, objection }: { readonly visit: Visit; readonly objection: ObjectionOnPage }) {
  const { words, open } = visit;
  const { roll } = words.polling;
  const { by, person, says, grounds, findings } = objection;
  const quoteOrErased = (text: string | undefined): string =>
    text === undefined ? roll.erased : words.people.said({ text });
  return (
    <>
      <h2>{roll.says[says]({ name: visit.name(person) })}</h2>
      <UserText>
        {visit.name(by)}: {quoteOrErased(open(grounds))}
      </UserText>
      {findings.map(({ steward, finding, reasons, reason }) => (
        <UserText>
          {roll.found[finding]({ name: visit.name(steward) })}{' '}
          {quoteOrErased(reasons === undefined ? reason : open(reasons))}
        </UserText>
      ))}
    </>
  );
}

function ObjectionSection({
  visit,
  of,
  objection,
}: Pick<Props, 'visit' | 'of'> & { readonly objection: ObjectionOnPage }) {
  const { roll } = visit.words.polling;
  const { id, state, findings, mayFind } = objection;
  const isMyTurn = mayFind && !findings.some(({ steward }) => steward === visit.viewer.person);
  return (
    <section class={isMyTurn ? 'yours' : undefined}>
      <ObjectionText visit={visit} objection={objection} />
      <p>
        <b>{roll.state[state]}</b>
      </p>
      {mayFind && (
        <div class="acts">
          <ButtonLink
            variant={isMyTurn ? 'primary' : 'secondary'}
            href={`${objectionsPath(of.row.key)}/${id}/findings`}
          >
            {isMyTurn ? roll.find.title : roll.findAgain}
          </ButtonLink>
        </div>
      )}
    </section>
  );
}

function RollSearch({ visit, of, roll, people }: Props) {
  const words = visit.words.polling.roll;
  const contested = new Set(roll.objections.filter(({ state }) => state !== 'rejected').map(({ person }) => person));
  const mayObject = roll.stage.is === 'open' && visit.viewer.member && !visit.isPast;
  return (
    <section>
      <PeopleSearchForm visit={visit} label={words.search} found={people.length} most={MAX_LISTED} />
      <ul class="news roster">
        {people.map(({ id, name }) => (
          <li>
            <div>
              <b id={`voter-${id}`}>{name}</b>
              <span>{roll.includes(id) ? words.onRoll : words.notOnRoll}</span>
            </div>
            {mayObject && !contested.has(id) && (
              <ButtonLink variant="secondary" href={objectionFormPath(of.row.key, id)} aria-describedby={`voter-${id}`}>
                {words.objectShort}
              </ButtonLink>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

export function ObjectionsPage(props: Props) {
  const { visit, of, roll } = props;
  const words = visit.words.polling.roll;
  const { stage, objections } = roll;
  return (
    <div class="slim procedure">
      <SubpageHeading visit={visit} of={of} title={words.title} />
      <p>
        {describeInspectionStage(visit, stage)} {objections.length === 0 && words.noObjections}
      </p>
      {objections.map((objection) => (
        <ObjectionSection visit={visit} of={of} objection={objection} />
      ))}
      {'until' in stage && <RollSearch {...props} />}
    </div>
  );
}
