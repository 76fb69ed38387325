// Words for tracing and adding up, in Portuguese.
import { strong } from '../../../kit/phrase.tsx';
import type { Words } from '../../en/index.ts';

export const ledger: Words['custody']['ledger'] = {
  acts: {},
  next: 'Página seguinte',
  heldBy: (name) => `À guarda de ${name}`,
  ownedBy: (name) => `Propriedade de ${name}`,
  kinds: {
    intake: 'Deu entrada', found: 'Encontrado', received: 'De outros proprietários', made: 'Produzido', held: 'Em armazém', used: 'Usado',
    disposed: 'Eliminado', given: 'Para outros proprietários', lost: 'Perdido', taken: 'Levado sem autorização',
    'run-loss': 'Perda na produção', corrected: 'Corrigido', 'handed-over': 'Entregue', entrusted: 'Confiado à comunidade',
    returned: 'Devolvido', 'given-up': 'Cedido à comunidade', moved: 'Mudado de local', packed: 'Embalado', unpacked: 'Desembalado',
  },
  steps: {
    up: {
      split: (lot) => `Separado do lote ${lot}`,
      merged: (lot) => `Vindo do lote ${lot}`,
      used: (lot) => `Do lote ${lot}`,
      made: () => 'Feito numa produção',
    },
    down: {
      split: (lot) => `Separado como lote ${lot}`,
      merged: (lot) => `Integrado no lote ${lot}`,
      used: () => 'Usado numa produção',
      made: (lot) => `Transformado no lote ${lot}`,
    },
  },
  trace: {
    title: 'Origem e destino',
    heading: (stuff) => ['De onde veio este ', strong(`lote de ${stuff}`), ', e para onde foi'],
    how: 'Abrange tudo o que já esteve no lote, incluindo correções. O que sai de um monte vem, em proporção, de todas as cargas que lá '
      + 'estão nesse momento. As produções repartem-se pelo peso. Por isso, estas partes são calculadas, não pesadas.',
    own: 'Só vê o que aconteceu enquanto o lote foi seu ou esteve à sua guarda.',
    up: 'De onde veio',
    down: 'Para onde foi',
    nothing: 'Não há nada a seguir: o registo foi anulado.',
    stepByStep: 'Passo a passo',
    run: 'Produção',
    firstLoad: (source) => `Primeira carga: ${source}`,
    received: (name) => `Recebido de ${name}`,
    given: (name) => `Entregue a ${name}`,
    outOf: (amount) => `de um total de ${amount}`,
    more: (n, sums) => `Mais ${n}: ${sums}`,
    back: 'Voltar ao resumo',
  },
  books: {
    title: 'As contas batem certo?',
    yes: () => [strong('Sim.'), ' Tudo o que entrou tem destino registado.'],
    no: () => [strong('Não.'), ' Os movimentos e as existências não coincidem. Avise quem gere este serviço.'],
    none: () => [strong('Ainda não há contas a fazer.')],
    how: 'Por material e proprietário, o que entrou tem de ser igual ao que existe mais o que saiu, incluindo correções. '
      + 'Isto verifica os registos. Só uma contagem mostra o que está realmente no local.',
    own: 'Só vê o que é ou já foi seu.',
    incoming: 'Entradas',
    accounted: 'Destinos',
    out: 'Esta conta não bate certo.',
    owners: (n) => `${n} proprietários`,
  },
  movements: {
    title: 'Movimentos',
    ofLot: 'Movimentos do lote',
    order: 'O movimento mais recente vem primeiro.',
    none: 'Não há movimentos aqui.',
    party: 'Propriedade ou à guarda de',
    corrected: (kind) => `${kind} (correção)`,
    counted: { found: 'Encontrado numa contagem', lost: 'Em falta numa contagem' },
    offeredTo: (name) => `Oferecido a ${name}`,
    balance: (amount) => `${amount} no lote`,
    all: 'Todos os movimentos e ficheiros',
    download: 'Descarregar',
    epcis: 'Descarregar todo o histórico para outros programas (EPCIS 2.0)',
  },
  labels: {
    title: 'Imprimir etiquetas',
    how: 'Imprima esta página a 100% em A4. Cada folha tem 21 etiquetas de 63,5 × 38,1 mm. Os lotes mais recentes vêm primeiro.',
    none: 'Não há lotes para etiquetar.',
    choose: 'Filtrar as existências para escolher outros lotes',
  },
};
