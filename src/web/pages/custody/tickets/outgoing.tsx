// Warns of a ticket file's outgoing lines that name a protected material, because importing the file records none of them.
import { formatRanges } from '#web/pages/community/sheets/line-ranges.ts';
import { sumByUnit } from '#custody';
import { inBaseUnit } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { materialInWords } from '#web/kit/clause.ts';
import { quoteTitles } from '../enforcement/warnings.ts';
import { materialAndCodeText } from '#custody/tickets/matching.ts';
import { formatLoadAmount, type Step } from './step.tsx';

export function ProtectedOutgoing({ visit, checked: { findings, matching }, keepingRules }: Step) {
  const { outgoing: words, lines: nameLines } = visit.words.custody.tickets;
  const named = [...Map.groupBy(findings.outgoing, materialAndCodeText).values()];
  const byMaterial = Map.groupBy(named, ([load]) => load && matching.findMaterial(load));
  const sentences = [...byMaterial].flatMap(([material, spellings]) => {
    const rules = material && quoteTitles(visit, keepingRules(material));
    if (!material || !rules) return [];
    const loads = spellings.flat();
    const lines = [...new Set(loads.flatMap((load) => load.lines))].toSorted((a, b) => a - b);
    const stated = loads.flatMap(({ quantity }) => (quantity ? inBaseUnit(quantity) : []));
    return words.went({
      lines: nameLines({ numbers: formatRanges(lines), count: lines.length }),
      amount: visit.say.list(sumByUnit(stated).map((sum) => formatLoadAmount(visit, sum))) || undefined,
      isPart: stated.length < loads.length,
      material: materialInWords(visit, material),
      rules,
    });
  });
  if (sentences.length === 0) return null;
  return (
    <div class="wrong">
      <h2>{words.title}</h2>
      {sentences.map((text) => (
        <p>{text}</p>
      ))}
      <p>{words.how}</p>
      <div class="acts">
        <ButtonLink variant="secondary" href="/sales/new">
          {words.sell}
        </ButtonLink>
      </div>
    </div>
  );
}
