// Documentaries and annual reports, on the site and as they are downloaded.
import type { Words } from '../en/index.ts';

export const documentaries: Words['documentaries'] = {
  title: 'Documentários e relatórios',
  purpose:
    'Histórias por ordem, com as decisões e as quantidades de um período. Qualquer pessoa os pode descarregar e verificar.',
  none: 'Ainda não há nenhum documentário.',
  chapterCount: (n) => (n === 1 ? '1 capítulo' : `${n} capítulos`),
  period: (from, to) => `${from} a ${to}`,
  published: (day) => `Publicado a ${day}.`,
  changed: (day) => `Última alteração a ${day}.`,
  download: {
    title: 'Leve-o consigo',
    how: 'Extraia o ficheiro zip e abra index.html. Não precisa de internet e funciona numa pen USB ou em qualquer servidor web.',
    signed: 'Está assinado, pelo que qualquer pessoa pode saber se uma cópia foi alterada.',
    check: 'Como verificar uma cópia',
    key: 'Ver a chave com que este site assina',
    button: 'Descarregar o documentário',
  },
  report: {
    title: 'Decisões e quantidades',
    soFar: (day) => `O período ainda não terminou. Esta era a situação a ${day}.`,
    tonnage: 'Quantidades',
    material: 'Material',
    byWeight: 'O que está em armazém refere-se ao fim do período. O material que não foi pesado fica de fora.',
    noTonnage: 'Não foi registado material ao peso.',
    withheld: 'A comunidade não tornou públicos os seus totais.',
    decisions: 'Decisões',
    noVotes: 'Nenhuma votação foi decidida neste período.',
    counts: (counts, roll) => `Resultado: ${counts}. Pessoas com direito de voto: ${roll}.`,
    override: 'Votação para levantar um veto:',
    votedAgain: 'Houve outra votação mais tarde.',
    status: (status) => `Estado: ${status}.`,
  },
  copy: {
    navigation: 'Este documentário',
    contents: 'Índice',
    start: 'Começar a ler',
    next: (title) => `A seguir: ${title}`,
    online: 'Ver a versão atual na internet',
    check: 'Como verificar esta cópia',
    run: 'Depois execute este comando sobre o ficheiro zip ou a pasta que extraiu:',
    recall:
      'Quem aqui se vê ou ouve pode retirar o consentimento. Antes de passar esta cópia a alguém, descarregue uma nova.',
  },
  proven: {
    files:
      'Todas as páginas, imagens e gravações estão como a comunidade as assinou. Nenhum ficheiro foi alterado, removido ou acrescentado.',
    entries: 'As histórias, os resultados das votações e os protocolos aprovados são entradas do histórico assinado.',
    rules: 'Cada resultado de sim ou não decorre da contagem e da respetiva regra.',
    figures: 'Os totais e as recusas. Assentam em entradas que só os membros podem ver.',
    counts: 'Que os votos foram bem contados. Os membros podem verificá-lo com o dossiê da votação.',
    complete: 'Que as páginas reproduzem fielmente estas entradas e que nenhuma decisão ficou de fora.',
    titles: 'Os títulos das votações, e o que lhes aconteceu depois.',
    truth: 'Se o que os autores escreveram é verdade, e se os pesos estavam certos.',
    later: 'Correções e retiradas posteriores.',
  },
  fields: {
    title: { label: 'Título', hint: 'Por exemplo: O nosso primeiro ano' },
    introduction: { label: 'Introdução' },
    stories: { label: 'Histórias', hint: 'Assinale as histórias a incluir. O número mais baixo vem primeiro.' },
    from: {
      label: 'Relatar decisões e quantidades desde',
      hint: 'Para um relatório anual, indique o primeiro e o último dia do ano.',
    },
    to: { label: 'Último dia do relatório' },
  },
  placeOf: (story) => `Posição de «${story}»`,
  publish: {
    title: 'Fazer um documentário',
    consequence:
      'Qualquer pessoa o poderá ler e descarregar. Pode alterá-lo mais tarde, mas as cópias não podem ser recolhidas.',
    submit: 'Publicar o documentário',
  },
  change: {
    title: 'Alterar o documentário',
    consequence: 'As cópias já descarregadas ficam como estão.',
    submit: 'Guardar as alterações',
  },
  withdraw: {
    title: 'Retirar o documentário',
    fields: {},
    consequence:
      'Ninguém o poderá voltar a ler ou descarregar aqui. As histórias ficam, e as cópias não podem ser recolhidas.',
    submit: 'Retirar',
  },
  recordSentences: {
    DocumentaryPublished: '{actor} publicou o documentário [{title}](/documentaries/{documentary}).',
    DocumentaryChanged: '{actor} alterou o documentário [{title}](/documentaries/{documentary}).',
    DocumentaryWithdrawn: '{actor} retirou um documentário.',
  },
};
