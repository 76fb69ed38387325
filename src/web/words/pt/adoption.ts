// Texts for giving protocols to other communities, and for adopting theirs.
import type { Words } from '../en/index.ts';

export const adoption: Words['adoption'] = {
  title: 'Adotar um protocolo',
  unnamed: {
    facility: (n) => `Instalação ${n}`,
    external: (n) => `Entidade externa ${n}`,
    carrier: (n) => `Transportador ${n}`,
  },
  origin: {
    from: (community) => `Baseado num protocolo de ${community}.`,
    model: 'Baseado num dos protocolos-modelo do Biolithic.',
    see: (site) => `Ler o original em ${site}`,
  },
  share: {
    link: 'Partilhar com outras localidades',
    of: (community) => `Um protocolo de ${community}`,
    wasInForce: (from, to) => `Esteve em vigor de ${from} a ${to}`,
    numbered: 'Algumas entidades têm um número em vez do nome. Quem adotar o protocolo escolhe as suas.',
    seeVote: 'Ver o debate e a votação',
    effect: 'O efeito que teve',
    noRefusals: 'Ainda não teve de recusar nenhuma tentativa externa de obter material.',
    deniedOffers: (n, shown) => `Impediu ${shown} ${n === 1 ? 'venda ou oferta' : 'vendas ou ofertas'}.`,
    refused: (n, attempts, m, parties) =>
      `Recusou ${attempts} ${n === 1 ? 'tentativa' : 'tentativas'} de obter material, por parte de ${parties} ${m === 1 ? 'entidade' : 'entidades'}.`,
    totalsPrivate: 'Esta comunidade não publica totais, por isso o efeito do protocolo não é mostrado.',
    makePublic: 'Propor uma alteração aos estatutos',
    adopt: 'Adote-o na sua localidade',
    how: (page, link) =>
      `No Biolithic da sua comunidade, abra «${page}» e escolha «${link}». Indique este endereço ou o ficheiro. Depois, associe os materiais aos seus, veja quem teria sido recusado e leve-o a votação.`,
    address: 'Endereço deste protocolo',
    download: 'Descarregar o ficheiro',
  },
  offer: {
    title: 'Aproveitar uma boa regra',
    hint: 'Comece pelo protocolo de outra localidade ou por um modelo.',
    another: 'Ou adotar o protocolo de outra localidade',
    instead: 'Ou comece por um modelo:',
  },
  models: { title: 'Começar por um modelo' },
  start: {
    lead: 'Adapte uma regra que funciona noutro lugar. Só se aplica depois de a aprovarmos em votação.',
    another: 'De outra localidade',
    address: 'Endereço do protocolo',
    addressHint: 'Abra o protocolo no site da outra localidade e copie o endereço dessa página.',
    fetch: 'Obter o protocolo',
    byFile: 'Tenho antes o ficheiro',
    file: 'Ficheiro do protocolo',
    read: 'Ler o ficheiro',
  },
  matching: {
    materials: 'A que materiais nossos correspondem?',
    wasteCode: (code) => `Código de resíduo ${code}`,
    add: (material) => `Adicionar «${material}» ao nosso catálogo`,
    leaveOut: 'Deixar de fora',
    parties: 'Quem ocupa o lugar delas aqui?',
    partiesHint: 'O protocolo menciona estas entidades da outra localidade.',
    noneYet: {
      facility: 'Ainda não temos instalações. Um administrador pode registar uma.',
      outsider: 'Ainda não temos entidades externas. Um administrador ou fiel de armazém pode registar uma.',
    },
    act: 'Continuar',
    next: 'A seguir, verá a nossa versão e tudo o que ficou de fora. Ainda a poderá alterar.',
  },
  adapt: {
    protocol:
      'Adapte-o: abra uma cláusula para alterar os materiais ou as exceções, e explique porque precisamos dele.',
    model: 'Este modelo abrange todos os materiais. Para escolher só alguns, ou criar exceções, abra a cláusula.',
  },
  leftOut: {
    title: 'O que ficou de fora',
    whole: 'Esta cláusula fica toda de fora, porque não resta nada a que se aplique.',
    without: (names) => `A nossa versão deixa de fora: ${names}.`,
    mandate: (protocol) => `a isenção que depende do protocolo «${protocol}» dessa comunidade`,
    expiry: 'O original tem uma data de fim. A nossa versão só a terá se indicar abaixo o último dia.',
    there: (clause) => `O original diz: ${clause}`,
  },
};
