// Words for packing lots, in Portuguese.
import { strong } from '#web/kit/phrase.tsx';
import type { Words } from '../../en/index.ts';

export const containers: Words['custody']['containers'] = {
  acts: {
    ContainerRegistered: 'Adicionou um contentor',
    ContainerMoved: 'Moveu um contentor',
    ContainerOffered: 'Ofereceu um contentor',
    ContainerAccepted: 'Aceitou um contentor',
    LotPacked: 'Embalou ou desembalou um lote',
  },
  title: 'Contentores',
  heading: ['Os lotes de um contentor ', strong('seguem juntos.')],
  none: 'Ainda não há contentores.',
  older: 'Contentores anteriores',
  holds: (link, name, n) => [
    link(name, 'strong'),
    [' não contém lotes.', ' contém 1 lote.'][n] ?? ` contém ${n} lotes.`,
  ],
  stands: (place, holder) => `Local: ${place}. Guardado por ${holder}.`,
  packedIn: (link, name) => ['Está no contentor ', link(name, 'strong'), ' e só se move com ele.'],
  offeredIn: (name) => `É oferecido com tudo o resto que está no contentor ${name}.`,
  pack: {
    title: 'Encher um novo contentor',
    heading: (name) => ['O que vai para o ', strong(name === undefined ? 'novo contentor' : `contentor ${name}`), '?'],
    search: 'Número, material ou local',
    lots: 'Lotes a embalar',
    none: 'Não foram encontrados lotes que possa embalar. Tente outra pesquisa.',
    many: 'Estes são os mais recentes. Pesquise para encontrar outros.',
    name: 'Nome do contentor',
    nameHint: 'Aparece na etiqueta: «Palete 12», por exemplo.',
    place: 'Onde está?',
    act: 'Embalar',
  },
  inside: 'Conteúdo',
  add: 'Adicionar lotes',
  unpack: 'Retirar',
  unpackAll: 'Retirar tudo',
  unconfirmed: 'Uma segunda pessoa tem de confirmar esta entrega na página do lote.',
  move: { title: 'Mudar de local', to: 'Para que local?', act: 'Mover' },
  custody: 'Só a guarda',
  ownership: 'A guarda e a propriedade',
  offer: 'Oferecer o contentor',
  accept: 'Aceitar tudo',
  stays: 'Onde está agora',
};
