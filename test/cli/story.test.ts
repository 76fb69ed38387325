// `biolithic story` as a newcomer reads it. CI also runs it with --verbose.
import { expect, test } from '@jest/globals';
import { biolithic } from './biolithic.ts';

test('the story is told in five scenes with the run’s own figures, and shows no progress in a pipe', async () => {
  const { code, stdout, stderr } = await biolithic('story');
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  const lines = stdout.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(35);
  expect(lines.filter((line) => /^\d\. /.test(line))).toEqual([
    '1. The town',
    '2. The vote, and the sabotage',
    '3. The Carnival',
    '4. Afterwards',
    '5. A model for others',
  ]);
  for (const told of [
    /14 April +It passes, 80 to 21\./,
    /12 September An emergency meeting votes 74 to 10/,
    /4 outsiders make 98 requests/,
    /1 breach: 120 kg of glass/,
    /Who held the canopy on 11 September\? +Carnival Ground\. Today: the Mycelial Network\./,
    /What refused Meridian on 18 September\? "Waste Sovereignty" and "Carnival blockade"\./,
    /How did the vote stand on 11 April\? +22 yes, 43 no: it would have failed\./,
    /^Rebuild: \d+ views thrown away and built again from [\d,]+ events .* All [\d,]+ rows are equal\.$/m,
  ])
    expect(stdout).toMatch(told);
  // Half a minute, and many times that on a busy machine.
}, 900_000);
