// What the vendor's mobile app adds to a page: its name in the user agent, and in 钉钉 for Android the object through which dingtalk-jsapi
// asks for an authorisation code.
(() => {
  const dingTalk = "VENDOR" === "dingtalk";
  const agent = `Mozilla/5.0 (Linux; Android 13) Chrome/100.0 Mobile ${dingTalk ? "AliApp(DingTalk/7.6.0)" : "wxwork/4.1.20"}`;
  Object.defineProperty(navigator, "userAgent", { value: agent });
  if (dingTalk) {
    window.nuva = {
      require: () => (succeed, fail, plugin, action) =>
        plugin === "runtime.permission" && action.startsWith("requestAuthCode")
          ? fetch("/mock/code").then(async (answer) => succeed({ code: await answer.text() }), fail)
          : fail({ errorCode: "7", errorMessage: "not supported" }),
    };
  }
})();
