package purchases

import "strings"

// prohibited lists words that suggest something which may not be bought as a service at any price.
var prohibited = []struct {
	what  string
	words []string
}{
	{
		"招聘人员、劳务派遣、公益性岗位",
		[]string{
			"劳务派遣", "派遣人员", "劳务用工", "编外", "招聘人员", "人员招聘", "聘用人员", "临聘", "临时工",
			"公益性岗位",
		},
	},
	{"融资", []string{"融资", "借款", "垫资"}},
}

// ProhibitedWarning returns a warning in Chinese if a title or an item suggests hiring or financing, and is otherwise
// empty. Words prove nothing, so the approver decides.
func ProhibitedWarning(title, item string) string {
	text := strings.Join(strings.Fields(item+"，"+title), "")
	for _, p := range prohibited {
		for _, word := range p.words {
			if strings.Contains(text, word) {
				return "名称或品目中含有“" + word + "”。" + p.what +
					"不论金额大小均不得纳入政府购买服务（政府购买服务管理办法第十条），请核对购买内容是否属于此类"
			}
		}
	}
	return ""
}
