// Words for sales, gifts and returns that a keeper records, in Portuguese.
import type { Words } from '../../en/index.ts';

export const sales: Words['custody']['sales'] = {
  acts: {},
  privateBuyers: 'Compradores particulares',
  amount: 'Quantidade',
  earlier: 'Aconteceu antes',
  when: 'Quando aconteceu?',
  sale: {
    title: 'Vender ou doar',
    to: 'Quem o recebe?',
    toHint:
      'Os nomes dos compradores são públicos. Para um particular, escolha a entrada comum dos compradores particulares.',
    holderOnly: 'Enquanto o lote estiver à guarda de outrem, só quem o guarda o pode comprar.',
    other: 'Um novo comprador…',
    name: 'Nome da empresa ou organização',
    withAccount: (name) => `${name} (tem de aceitar)`,
    note: 'A propriedade passa de imediato, e fica indicado que o registo foi feito por si. Um comprador com conta recebe antes uma oferta.',
    act: 'Registar a venda ou doação',
  },
  back: {
    title: 'Registar uma devolução',
    place: 'Onde está agora?',
    whose: 'A quem pertence agora?',
    ours: 'É nosso',
    theirs: (owner) => `Só o guardamos. Continua a pertencer a ${owner}`,
    note: (holder) => `Fica indicado que o registo foi feito por si, sem confirmação de ${holder}.`,
    act: 'Registar a devolução',
  },
  collected: {
    title: (buyer) => `${buyer} já o levou?`,
    text: 'Como não tem conta, não pode aceitar a oferta. Pode registar a entrega em seu lugar.',
    askKeeper: (buyer) => `${buyer} não tem conta. Peça a um fiel de armazém que registe a entrega.`,
    act: 'Registar a entrega',
  },
  wentTo: (receiver) => `Passou para ${receiver}.`,
  entered: (keeper, absent) => `Registado por ${keeper ?? 'um fiel de armazém'}, sem confirmação de ${absent}.`,
  waits: (receiver) => `A passagem para ${receiver} produz efeito quando uma segunda pessoa a confirmar.`,
  completes: 'A outra parte não tem conta, pelo que mais ninguém a vai verificar.',
  keepersOnly: 'Só um fiel de armazém pode vender ou doar este lote.',
};
