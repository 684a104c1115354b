package yamlfile

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// formerTitles are the titles by which files that were written for earlier releases give values of enumerations.
var formerTitles = map[any][]string{
	flow.MeansDone:            {"办完"},
	flow.DuringStage:          {"在这一步开始到填写当天之间"},
	procedure.FieldUnit:       {"一个单位"},
	procedure.FieldUnits:      {"几个单位"},
	procedure.ReadersCase:     {"能看来源办件的人"},
	procedure.ReadersPosts:    {"能看来源办件的人，和指定的岗位"},
	procedure.ReadersDistrict: {"全区的工作人员"},
	procedure.KeyCase:         {"每件办件各一条"},
	procedure.KeyField:        {"证件号码相同的合为一条"},
	procedure.KeyName:         {"名称相同的合为一条"},
}
