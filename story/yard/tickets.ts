// Taking in files of tickets.
import { KEEPERS } from '../cast.ts';
import type { Script } from '../script.ts';

export function tickets(s: Script): void {
  const keeper = KEEPERS[0] as string;
  const yesterday = new Date(Date.parse(s.instant) - 86_400_000).toISOString().slice(0, 10);
  const lines = [
    'Ticket;Date;Source;Material;Gross kg;Tare kg',
    `4101;${yesterday} 08:10;Old sea wall;COBBLES;9840;6200`,
    `4102;${yesterday} 09:35;Old sea wall;COBBLES;10120;6200`,
    `4103;${yesterday} 14:20;Ferry landing;COBBLES;8760;6150`,
  ];
  const file = (count: number) => ({ type: 'text/csv', text: lines.slice(0, count + 1).join('\n') });
  const upload = 'POST /ticket-files?place={weighbridge-yard}';

  s.send(keeper, 'POST /materials', { material: 'paving-stones', name: 'Paving stones', productClass: 'reclaimed' });
  s.send(
    keeper,
    'POST /places',
    { name: 'Weighbridge yard', party: '{community}' },
    { save: { 'weighbridge-yard': 'id' } },
  );
  s.send(keeper, upload, undefined, { file: file(2), expect: 'TicketFileUnclear' });
  s.send(keeper, `${upload}&material=COBBLES=paving-stones`, undefined, {
    file: file(2),
    answer: { recorded: 2 },
    tell: 'A keeper takes in the morning’s weighbridge tickets, and says once what its “COBBLES” are.',
  });
  s.send(keeper, upload, undefined, {
    file: file(3),
    answer: { recorded: 1 },
    tell: 'The file for the whole day adds only the afternoon’s load.',
  });
}
