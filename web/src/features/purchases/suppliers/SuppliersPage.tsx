import { Alert, Button, Modal } from "antd";
import { useState } from "react";
import { Link } from "react-router";
import { errorMessage } from "../../../api/errors";
import type { KnownSupplier } from "../../../api/types";
import { useMe } from "../../../app/session";
import { EmptyState } from "../../../components/Loaded";
import { LoadedList } from "../../../components/LoadedList";
import { PageHead } from "../../../components/PageHead";
import { ReasonForm } from "../../../components/ReasonForm";
import { SearchField } from "../../../components/SearchField";
import { moment } from "../../../lib/dates";
import { mandateLink, useSuppliers, useVerdict } from "./api";
import { RequestReset, Resets } from "./Resets";
import { TrustTag } from "./TrustTag";
import "./suppliers.css";

/** Shows buyers their suppliers, and buyers and reviewers the requests to reset a password. */
export function Component() {
  const { buy } = useMe().may;
  const [text, setText] = useState<string>();
  return (
    <div className="page">
      <PageHead
        trail={<Link to="/contracts">合同</Link>}
        title="供应商"
        help={buy && "本页列出响应文件已开启或曾向本单位来函的供应商，待核实的排在前列。"}
      >
        {buy && (
          <SearchField value={text ?? ""} onSearch={setText} label="搜索供应商" placeholder="名称、信用代码或联系人" />
        )}
        {buy && <RequestReset />}
      </PageHead>
      <Resets quiet={buy} />
      {buy && <Suppliers text={text} />}
    </div>
  );
}

function Suppliers({ text }: { text: string | undefined }) {
  const query = useSuppliers();
  const fold = (v: string) => v.normalize("NFKC").toUpperCase();
  const fits = (s: KnownSupplier) =>
    !text || [s.name, s.code, s.contact, s.phone].some((v) => fold(v).includes(fold(text)));
  return (
    <section className="panel" aria-label="供应商">
      <LoadedList
        query={query}
        rows={6}
        empty={
          <EmptyState
            title="暂无往来供应商"
            hint="响应文件开启后，递交单位将在此列出。请在采购文件中注明供应商网页的地址 /gys。"
          />
        }
      >
        {(all) => (
          <ul className="offers">
            {all.filter(fits).map((s) => (
              <Row key={s.id} of={s} />
            ))}
          </ul>
        )}
      </LoadedList>
    </section>
  );
}

function Row({ of: s }: { of: KnownSupplier }) {
  const m = s.mandate;
  return (
    <li className="stack">
      <div>
        <p className="row">
          <strong className="grow">{s.name}</strong>
          <TrustTag of={s.trust} />
        </p>
        <p className="muted">
          <span className="num">{s.code}</span> · {s.contact} {s.phone} · {moment(s.at)} 注册
        </p>
        {m && (
          <p>
            <a href={mandateLink(s.id, m.id)} className="file-name">
              {m.name}
            </a>
            <span className="muted">
              {moment(m.at)} 上传{m.by && `；${m.by} ${moment(m.decided)} 核实`}
              {m.why && `：${m.why}`}
            </span>
          </p>
        )}
      </div>
      <div className="row">
        {m && <Judge key={m.id} of={s} mandate={m.id} />}
        <RequestReset of={s} />
      </div>
    </li>
  );
}

/** The official compares seal, name and code of the mandate with the account. */
function Judge({ of: s, mandate }: { of: KnownSupplier; mandate: string }) {
  const verdict = useVerdict(s.id, mandate);
  const [refusing, setRefusing] = useState(false);
  const [why, setWhy] = useState("");
  return (
    <>
      {s.trust !== "confirmed" && (
        <Button type="primary" loading={verdict.isPending} onClick={() => verdict.mutate({ confirmed: true })}>
          确认公章、名称和代码相符
        </Button>
      )}
      {s.trust !== "refused" && <Button onClick={() => setRefusing(true)}>不予通过</Button>}
      {verdict.error && !refusing && <Alert type="warning" showIcon title={errorMessage(verdict.error)} />}
      <Modal open={refusing} title={`${s.name}：不予通过`} footer={null} onCancel={() => setRefusing(false)}>
        <ReasonForm
          maxLength={200}
          id={`why-${s.id}`}
          className="stack"
          value={why}
          onChange={setWhy}
          placeholder="该理由将告知供应商，如：公章不清晰"
          missing={why.trim() ? [] : ["请写明理由"]}
          mutation={verdict}
          submit="不予通过"
          danger
          onSend={async () => {
            await verdict.mutateAsync({ confirmed: false, why: why.trim() });
            setRefusing(false);
          }}
          onCancel={() => setRefusing(false)}
        >
          <p className="muted">该供应商重新上传前，不得参加此后开始的征集；已收到的文件仍然有效，在评审时认定。</p>
        </ReasonForm>
      </Modal>
    </>
  );
}
