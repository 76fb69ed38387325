// The one form on which a steward or the secretary records how the council voted.
import { councilMajorityOf, isForCouncil } from '#community';
import { dayOf, msOf } from '#kernel';
import { Checkbox, ErrorSummary, Field, FieldGroup, PostForm, Radios, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { areManyMembers, formatNames } from '#web/kit/members.ts';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { UserText } from '#web/kit/written.tsx';
import { refusalText } from '#web/refused.tsx';
import { isHandedToCouncil } from '#governance/proposal-state/council.ts';
import { markOf, TABLE_MARKS } from '#governance/proposal-state/table-vote.ts';
import { TooFewCouncillors } from '../proposals/council.tsx';
import { RadioOption, type Options } from '../proposals/proposing/fields/values.tsx';
import { describeRivals } from '../proposals/rivals.tsx';
import { findWaitingTableVote, listRecordedAt } from '#governance/protocol-status/council.queries.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { findRepeatedDecision } from '#governance/protocol-status/repeats.queries.ts';
import { isRenewal } from '#governance/protocol-status/rivals.queries.ts';
import { listAgendaProposals } from '#governance/room/room.queries.ts';
import { markField, NEW_QUESTION, questionValueOf, wordsOfDecision } from './recording.form.ts';
import type { Recording } from './recording.ts';
import { assessRecord } from './table-vote.ts';

function NewQuestionFields({ visit, tables, materials }: Recording) {
  const { record: words } = visit.words.councilTable;
  const { standing, once } = visit.words.decisions.resolutions.kind;
  const canResolve = isHandedToCouncil('resolution', tables.rules);
  const canKeep = isHandedToCouncil('adopt-protocol', tables.rules) && materials.length > 0;
  const effects: Options = [
    ...(canResolve
      ? [['standing', standing.label, words.standingHint] as const, ['once', once.label, once.hint] as const]
      : []),
    ...(canKeep ? [['keep', ...words.keep] as const] : []),
  ];
  const chosen = visit.refused?.typed.get('effect');
  const replaceable = [...tables.governance.resolution.scan({ state: 'in-force' })].filter(isForCouncil);
  return (
    <div class="new-question">
      <Field visit={visit} name="text" label={words.text} hint={words.textHint} publicWhen="enacted" rows={2} />
      <FieldGroup visit={visit} name="effect" label={words.effect}>
        {effects.map((option) => (
          <RadioOption name="effect" option={option} checked={option[0] === chosen} />
        ))}
      </FieldGroup>
      {canKeep && (
        <div class="if-kept">
          <FieldGroup visit={visit} name="materials" label={words.materials}>
            {materials.map(({ id, name }) => (
              <Checkbox visit={visit} name={`materials.${id}`} label={name} checked={false} />
            ))}
          </FieldGroup>
        </div>
      )}
      {replaceable.length > 0 && (
        <div class="if-resolved">
          <Select
            visit={visit}
            name="replaces"
            label={words.replaces}
            options={[['', words.replacesNone], ...replaceable.map(({ key, title }) => [key, title] as const)]}
          />
        </div>
      )}
      <p class="hint">
        <Phrase of={words.otherKinds({ link: linkTo('/proposals/new?decidedBy=council') })} />
      </p>
    </div>
  );
}

function QuestionFields(props: Recording) {
  const { visit, tables, meeting, proposals, asked, corrected, revisions } = props;
  const { record: words } = visit.words.councilTable;
  const chosen = visit.refused?.typed.get('question') ?? (asked ? questionValueOf(asked) : NEW_QUESTION);
  if (asked && corrected)
    return (
      <div class="question">
        <input type="hidden" name="question" value={questionValueOf(asked)} />
        <UserText class="noted">{wordsOfDecision(asked)}</UserText>
        {revisions[proposals.indexOf(asked)]}
        <p class="hint">
          <Phrase
            of={words.wrongWords({
              link: linkTo(
                corrected.recordedBy === visit.viewer.person
                  ? `/proposals/${asked.key}/council-vote/withdrawal`
                  : undefined,
              ),
            })}
          />
        </p>
      </div>
    );
  const besides = [
    ...listAgendaProposals(tables.governance, meeting),
    ...listRecordedAt(tables.governance, meeting.key),
  ];
  const noteOn = (row: ProposalRow): string => {
    const table = findWaitingTableVote(tables.governance, row);
    const repeated = findRepeatedDecision(tables.governance, row, visit.now, visit.say.timeZone);
    return [
      isRenewal(tables.governance, row) && visit.words.decisions.renewal,
      table && assessRecord(visit, tables, row, table).isWaiting && words.replacesRecord,
      describeRivals({ visit, tables: tables.governance, row, besides }),
      repeated && visit.words.council.repeats[repeated.how]({ day: visit.say.dayAndYear(repeated.decidedAt) }),
    ]
      .filter(Boolean)
      .join(' ');
  };
  return (
    <div class="question">
      {proposals.length === 0 ? (
        <input type="hidden" name="question" value={NEW_QUESTION} />
      ) : (
        <FieldGroup visit={visit} name="question" label={words.question}>
          {proposals.map((row, index) => (
            <>
              <RadioOption
                name="question"
                option={[questionValueOf(row), row.title, noteOn(row)]}
                checked={questionValueOf(row) === chosen}
                required
              />
              {revisions[index]}
            </>
          ))}
          <RadioOption
            name="question"
            option={[NEW_QUESTION, words.newQuestion]}
            checked={chosen === NEW_QUESTION}
            required
          />
        </FieldGroup>
      )}
      <NewQuestionFields {...props} />
    </div>
  );
}

/** Nothing is preselected, unless a record is being corrected. */
function MarkFields({ visit, meeting, councillors, corrected, present }: Recording) {
  const { record: words } = visit.words.councilTable;
  const hint = present ? (
    words.present({ names: formatNames(visit, present) })
  ) : (
    <Phrase of={words.tickFirst({ link: linkTo(`/sessions/${meeting.key}/attendance`) })} />
  );
  const options = TABLE_MARKS.map((mark) => [mark, visit.words.council.votes[mark]] as const);
  return (
    <div class="marks">
      <h2>{words.marks}</h2>
      {!corrected && <p class="hint">{hint}</p>}
      {councillors.map(({ id, name }) => (
        <Radios
          visit={visit}
          name={markField(id)}
          label={name}
          value={corrected && markOf(corrected, id)}
          options={options}
          required
        />
      ))}
    </div>
  );
}

function TaskFields({ visit, meeting, doers }: Recording) {
  const { councilTable, minutes, form } = visit.words;
  const { who, due } = minutes.record.fields;
  const options = doers.map(({ id, name }) => [id, name] as const);
  return (
    <details class="reply" open={Boolean(visit.submittedField('who') || visit.submittedField('due'))}>
      <summary>{councilTable.giveTask.title}</summary>
      <p class="hint">
        {councilTable.record.ifCarried} {areManyMembers(visit) && councilTable.record.onlyCouncillors}
      </p>
      <Select visit={visit} name="who" label={who.label} options={[['', form.none], ...options]} />
      <Field
        visit={visit}
        name="due"
        label={due.label}
        type="date"
        min={dayOf(msOf(meeting.beginsAt), visit.say.timeZone)}
      />
    </details>
  );
}

/** Enter presses a form's first button, so that is never "All present said yes". */
function SubmitButtons({ visit, meeting, present }: Recording) {
  const { record: words } = visit.words.councilTable;
  return (
    <div class="acts">
      <button class={present ? 'btn line' : 'btn'}>{words.submit}</button>
      {present && (
        <button class="btn" name="present" value={present.join()} formNoValidate>
          <span class="if-unmarked">{words.allSaidYes}</span>
          <span class="if-marked">{words.othersSaidYes}</span>
        </button>
      )}
      <a href={`/sessions/${meeting.key}`}>{visit.words.form.cancel}</a>
    </div>
  );
}

export function RecordingPage(props: Recording) {
  const { visit, meeting, councillors, items, item, obstacle } = props;
  const { record: words } = visit.words.councilTable;
  const at = `/sessions/${meeting.key}`;
  const labels = {
    question: words.question,
    text: words.text,
    effect: words.effect,
    materials: words.materials,
    due: visit.words.minutes.record.fields.due.label,
    ...Object.fromEntries(councillors.map(({ id, name }) => [markField(id), name])),
  };
  const size = councillors.length;
  return (
    <div class="slim recording">
      <p class="when">
        <a href={at}>{meeting.title}</a>, {visit.say.day(meeting.beginsAt)}
      </p>
      <Headline detail={obstacle && refusalText(visit, obstacle)}>
        <b>{words.title}</b>
      </Headline>
      {obstacle?.name === 'CouncilTooSmall' && <TooFewCouncillors visit={visit} />}
      {(!obstacle || visit.refused) && (
        <PostForm action={`${at}/council-votes`}>
          <ErrorSummary visit={visit} labels={labels} />
          {items.length > 0 && (
            <Select
              visit={visit}
              name="item"
              label={words.item}
              value={item ?? ''}
              options={[...items, ['', visit.words.minutes.other]]}
            />
          )}
          <QuestionFields {...props} />
          <TaskFields {...props} />
          <MarkFields {...props} />
          <p class="consequence">
            {visit.words.council.needs({ needed: councilMajorityOf(size).floor.n, size })} {words.consequence}
          </p>
          <SubmitButtons {...props} />
        </PostForm>
      )}
    </div>
  );
}
