import { App, Button } from "antd";
import { useState } from "react";
import { PhraseSetup } from "../account/PhraseSetup";

/** Replaces a recovery phrase that is lost or has become known. */
export function PhraseSection() {
  const { message } = App.useApp();
  const [isReplacing, setReplacing] = useState(false);
  const done = () => {
    setReplacing(false);
    message.success("恢复口令已更换");
  };
  return (
    <div className="panel-form">
      {isReplacing ? <PhraseSetup onDone={done} /> : <Button onClick={() => setReplacing(true)}>更换恢复口令</Button>}
    </div>
  );
}
