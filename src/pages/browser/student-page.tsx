import { render } from 'preact';
import { App } from './student/app.tsx';
import { StudentPage } from './student/page.ts';

render(<App page={new StudentPage()} />, document.getElementById('page') as HTMLElement);
