import { createRoot } from 'react-dom/client';
import { BrokerPage } from './BrokerPage';
import '../styles/tokens.css';
import '../styles/base.css';

createRoot(document.getElementById('root')!).render(<BrokerPage />);
