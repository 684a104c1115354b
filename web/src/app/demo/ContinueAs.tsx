import { StepForwardOutlined, UserSwitchOutlined } from "@ant-design/icons";
import { Button } from "antd";
import { useNavigate } from "react-router";
import { api } from "../../api/client";
import { keys } from "../../api/keys";
import { useRead } from "../../components/useRead";
import { moment } from "../../lib/dates";
import { useMe, useSignOut } from "../session";
import { inspector } from "./entrances";
import { stopFor, useFastForward } from "./fastForward";
import { useEnter } from "./useEnter";
import "./demo.css";

/** Lets a visitor of the fictional district take a case further. Elsewhere it shows nothing. */
export function ContinueAs({ number, hasEnded }: { number: string; hasEnded: boolean }) {
  if (!useMe().fictional) {
    return null;
  }
  return hasEnded ? <Ended /> : <Strip number={number} />;
}

function Ended() {
  const signOut = useSignOut();
  return (
    <section className="demo-strip" aria-label="演练">
      <b>演练</b>
      <Button onClick={() => void signOut()}>演示首页</Button>
      <span lang="en" className="muted">
        This case is finished. Go back to the first page for the other tours.
      </span>
    </section>
  );
}

function Strip({ number }: { number: string }) {
  const { data: turn, isFetching } = useRead(keys.case(number, "next"), () =>
    api.GET("/api/v1/demo/cases/{number}/next", { params: { path: { number } } }),
  );
  if (!turn?.person && !turn?.until) {
    return null;
  }

  const to = `/cases/${encodeURIComponent(number)}?act=${encodeURIComponent(turn.task ?? "")}`;
  return (
    <section className="demo-strip" aria-label="演练" aria-busy={isFetching}>
      <b>演练</b>
      {turn.person && <NextPerson login={turn.person.id} name={turn.person.name} to={to} />}
      {turn.until && <SkipWait until={stopFor(turn.until)} />}
    </section>
  );
}

function NextPerson({ login, name, to }: { login: string; name: string; to: string }) {
  const isMe = useMe().user.id === login;
  const navigate = useNavigate();
  const enter = useEnter();
  return (
    <>
      <Button
        icon={<UserSwitchOutlined aria-hidden />}
        loading={enter.isPending}
        onClick={() => (isMe ? navigate(to, { replace: true }) : enter.mutate({ login, to }))}
      >
        {isMe ? "以当前身份继续" : "以下一位办理人身份继续"}
      </Button>
      <span lang="en" className="muted">
        {isMe ? "It is your turn." : `Continue as the next person, ${name}.`} Choose the first answer; type anything
        where 必填 asks for text.
      </span>
    </>
  );
}

/** Lets a visitor of the fictional district go on as the inspector, who confirms a remedy that needs a second person. */
export function ConfirmAs({ to }: { to: string }) {
  const english =
    "This needs a second person. Continue as the inspector, agree (同意), type any reason (理由), and confirm.";
  return <Handover login={inspector} to={to} label="以复核人身份继续" english={english} />;
}

/** Takes a visitor of the fictional district back to the operator whose batch has been confirmed. */
export function RunAs({ login, to }: { login: string; to: string }) {
  const english = "It is confirmed. Continue as the operator, and start it (确认).";
  return <Handover login={login} to={to} label="以提出人身份继续" english={english} />;
}

function Handover({ login, to, label, english }: { login: string; to: string; label: string; english: string }) {
  const me = useMe();
  const enter = useEnter();
  if (!me.fictional || me.user.id === login) {
    return null;
  }

  return (
    <div className="demo-strip">
      <b>演练</b>
      <Button
        icon={<UserSwitchOutlined aria-hidden />}
        loading={enter.isPending}
        onClick={() => enter.mutate({ login, to })}
      >
        {label}
      </Button>
      <span lang="en" className="muted">
        {english}
      </span>
    </div>
  );
}

function SkipWait({ until }: { until: string }) {
  const forward = useFastForward();
  return (
    <>
      <Button
        icon={<StepForwardOutlined aria-hidden />}
        onClick={() => (forward.running ? forward.stop() : forward.start(until))}
      >
        {forward.running ? "停止快进" : `快进到 ${moment(until)}`}
      </Button>
      <span lang="en" className="muted">
        {forward.running
          ? "Skipping ahead, day by day. Click to stop."
          : "This case waits for a date. Skip ahead to it."}
      </span>
    </>
  );
}
