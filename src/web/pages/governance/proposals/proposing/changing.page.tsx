// The page for proposing a new text for a protocol in force.
import type { Sheet } from './fields/sheet.ts';
import type { TextForm } from './text.fields.tsx';
import { CannotProposeNotice, ProposalErrorSummary, ProposalForm } from './text.page.tsx';

export function ChangeProtocolPage({ sheet, title, form }: { sheet: Sheet; title: string; form: TextForm }) {
  const { visit } = sheet;
  const { changing } = visit.words.decisions;
  const at = `/protocols/${visit.params['protocol']}`;
  return (
    <>
      <p class="when">
        <a href={visit.to(at)}>{title}</a>
      </p>
      <h1>
        {changing.change.headline[0]} <b>{changing.change.headline[1]}</b>
      </h1>
      {!visit.viewer.member || visit.isPast ? (
        <CannotProposeNotice visit={visit} />
      ) : (
        <>
          <ProposalErrorSummary visit={visit} />
          <ProposalForm sheet={sheet} form={form} action={`${at}/change`}>
            <input
              type="hidden"
              name="writtenAgainst"
              value={sheet.get('writtenAgainst') || visit.community?.charterRevision}
            />
            <div class="acts">
              <button class="btn">{sheet.words.act}</button>
            </div>
            <p class="soft">{changing.next}</p>
          </ProposalForm>
        </>
      )}
    </>
  );
}
