import { useState } from "react";
import { copied } from "../../lib/clipboard";
import { ConfirmButton } from "./ConfirmButton";
import { grouped, linkOf } from "./code";
import type { Navigate } from "./place";
import { forget, isKept, keep, type SavedReport } from "./savedReports";

/** Says what anybody who knows the lookup code can do with it. */
function powersOf({ application, objector }: SavedReport): string {
  if (objector) {
    return "查看进展和答复";
  }
  return application ? "查看进展、代您修改或撤回申请" : "查看进展、代您答复";
}

/** Shows a report's case number, and the secret lookup code with which the resident follows it. */
export function Slip({ report }: { report: SavedReport }) {
  return (
    <div className="r-receipt">
      <p>
        查询码
        <br />
        <span className="r-tracker">{grouped(report.code)}</span>
      </p>
      <p>
        办件编号
        <br />
        <span className="r-code">{report.number}</span>
      </p>
      <p className="r-quiet">
        任何人凭查询码都能{powersOf(report)}，请仅提供给您信任的人。工作人员询问时，提供办件编号即可。
      </p>
    </div>
  );
}

/** Lets the resident copy the report's link, and save its code on this phone or remove it. */
export function SaveOptions({ report, go }: { report: SavedReport; go: Navigate }) {
  const [kept, setKept] = useState(() => isKept(report.code));
  const [said, setSaid] = useState("");
  const [shown, setShown] = useState(false);
  const link = linkOf(report.code);

  const copy = async () => {
    setSaid((await copied(link)) ? "链接已复制，可发送给自己或家人，打开即可查看进展。" : "请长按下方链接，选择复制。");
    setShown(true);
  };
  const remember = () => {
    keep(report);
    setKept(isKept(report.code));
    setSaid(isKept(report.code) ? "已保存，下次可在首页查看。" : "本机无法保存，请抄写查询码。");
  };

  return (
    <>
      <div>
        <button type="button" className="r-button" onClick={() => void copy()}>
          复制查询链接
        </button>
        <p role="status" className="r-ok r-said">
          {said}
        </p>
        {shown && (
          <a className="r-address" href={link}>
            {link}
          </a>
        )}
      </div>
      <button type="button" className="r-button" onClick={() => go({ at: "home" }, "instead")}>
        返回首页
      </button>
      {kept ? (
        <ConfirmButton
          label="从本机删除"
          warning="删除不影响办理，但再次查看时须输入查询码。请先抄写查询码。"
          yes="删除查询码"
          onYes={() => {
            forget(report.code);
            go({ at: "home" }, "instead");
          }}
        />
      ) : (
        <button type="button" className="r-button r-minor" onClick={remember}>
          保存到本机
        </button>
      )}
    </>
  );
}
