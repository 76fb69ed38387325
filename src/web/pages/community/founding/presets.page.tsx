// The part of the founding form where founders choose a preset of voting rules.
import { SettingFields } from '../charter/settings.tsx';
import { formatDuration } from '#web/kit/clause.ts';
import { FieldGroup, Checkbox } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { PRESETS, WITH_COUNCIL } from './presets.ts';

export function RulePresetChoice({ visit }: { readonly visit: Visit }) {
  const { founding, disputes } = visit.words;
  const [label, hint] = visit.words.decisions.proposing.starts.council;
  const chosen = visit.refused?.typed.get('preset') ?? PRESETS[0].name;
  return (
    <FieldGroup visit={visit} name="preset" label={founding.howToDecide} hint={founding.changeLater}>
      {PRESETS.map((form) => (
        <div class="preset">
          <label class="tick-box">
            <input type="radio" name="preset" value={form.name} checked={form.name === chosen} />
            {founding.presets[form.name].name}
          </label>
          <p>{founding.presets[form.name].about}</p>
          <details open={visit.refused !== undefined}>
            <summary>{founding.adjust}</summary>
            <SettingFields visit={visit} form={form} />
            {form.rules.contest?.close && (
              <p class="hint">{disputes.needsLongVote({ time: formatDuration(visit, form.rules.contest.close) })}</p>
            )}
          </details>
        </div>
      ))}
      <Checkbox visit={visit} name={WITH_COUNCIL} label={label} hint={hint} checked={false} />
    </FieldGroup>
  );
}
