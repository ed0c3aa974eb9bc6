import { useTranslated } from '../../sections/section';
import type { Offer } from './types';

const en = {
  label: 'Needs',
  hint: 'Such as network, own-kernel, vm, cuda>=12.8, gpu=hopper',
  imageHint: 'Empty: the template picks one for the GPU',
  platform: 'Platform',
  internet: 'internet',
  noInternet: 'no internet',
  ownKernel: 'own kernel',
  cudaUntested: 'CUDA untested',
  driver: 'driver',
};
const zh: typeof en = {
  label: '运行要求',
  hint: '例如 network, own-kernel, vm, cuda>=12.8, gpu=hopper',
  imageHint: '留空则由模板按 GPU 选择',
  platform: '运行环境',
  internet: '可联网',
  noInternet: '不可联网',
  ownKernel: '独立内核',
  cudaUntested: 'CUDA 未经测试',
  driver: '驱动',
};

/** The needs in a typed list; undefined for none. */
export const readNeeds = (text: string) => text.replace(/\s*([<>!]?=)\s*/g, '$1').match(/[^\s,，]+/g) ?? undefined;

/** The words for needs, and what an offer has to meet them, in two lines. */
export function useNeeds() {
  const texts = useTranslated({ en, zh });
  const describe = (offer: Offer) =>
    [
      [offer.has_network ? texts.internet : texts.noInternet, offer.has_own_kernel && texts.ownKernel, offer.processor],
      [
        offer.gpu_architecture,
        offer.cuda && `CUDA ${offer.cuda}`,
        offer.driver && `${texts.driver} ${offer.driver}`,
        offer.cuda_check === 'unknown' && texts.cudaUntested,
      ],
    ].map((parts) => parts.filter(Boolean).join(' · '));
  return { ...texts, describe };
}
