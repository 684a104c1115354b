/** What a colleague may do once she is named as the clerk of a case (经办人). */
export const clerkRights =
  "经办人可用本人账号导入、公示和确定清册，打印通知信，走访、录票和计票，无法查看已计入的表决意见。表决公告和最终结果仍由您决定，经办人可代拟。";
