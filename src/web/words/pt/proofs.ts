// Checkpoints and proofs.
import type { Words } from '../en/index.ts';

export const proofs: Words['proofs'] = {
  link: 'Verificar que este registo não foi reescrito',
  download: 'Descarregar a prova',
  title: 'Chave e ponto de controlo',
  headline: ['Guarde um ponto de controlo', 'e ninguém poderá reescrever o passado sem que se note.'],
  why: 'Nem mesmo quem gere este serviço.',
  checkpoint: (entries) => `Ponto de controlo na entrada ${entries}`,
  checkpointIs:
    'É uma impressão digital assinada de todo o registo até essa entrada. Muda se alguma entrada for alterada ou removida, e não revela o que as entradas dizem.',
  save: 'Guardar o ponto de controlo',
  key: 'A chave pública da comunidade',
  keyIs:
    'Precisa desta chave para verificar um ponto de controlo, um comprovativo ou um dossiê. É impressa com a ata de cada sessão, por isso compare-a com uma cópia em papel.',
  later: 'Verificar mais tarde',
  witness:
    'Execute este comando noutro computador, na pasta onde guardou o ponto de controlo. O comando avisa se o passado tiver mudado. Peça a alguém independente, como uma comunidade vizinha, que o execute todos os dias.',
  limits:
    'Repor uma cópia de segurança mais antiga também faz disparar o aviso. Um ponto de controlo não mostra que uma entrada é verdadeira.',
  toRecord: 'Ler o registo',
  onPaper: (address) =>
    `Guarde esta página. Se ${address} vier a mostrar outra chave ou outro ponto de controlo, o registo ou a sua chave mudou.`,
};
