export { ChannelHub } from 'calx-exchange';
