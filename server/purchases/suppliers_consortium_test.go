package purchases_test

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchasestest"
)

const (
	partner    = "91510100MA0000021N"
	tenderPage = "/gys/cg/" + purchasestest.Bought
)

// jointForm is an offer with one partner, with some fields changed.
func jointForm(changed map[string]string) map[string]string {
	fields := map[string]string{
		"price":         "90万",
		"statement":     "每日送餐",
		"member1_share": "60",
		"member2_name":  "示例-同心家政",
		"member2_code":  "91510100ma0000021n",
		"member2_share": "４０％",
		"member2_small": "1",
	}
	maps.Copy(fields, changed)
	return fields
}

// offersJointly submits an offer with an agreement.
func offersJointly(t *testing.T, b *purchasestest.Browser, fields map[string]string) *httptest.ResponseRecorder {
	t.Helper()
	form := apiclient.Multipart(fields, apiclient.File{Field: "agreement", Name: "协议.txt", Content: []byte("各方共同承担责任")})
	return b.Send(http.MethodPost, tenderPage+"/offer", string(form.Data), form.Type)
}

func TestConsortiumOffer(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	lead, member := m.Registers(purchasestest.Sunny), m.Registers(partner)
	require.NotContains(t, get(lead, tenderPage), "以联合体参加")
	refuses(t, offersJointly(t, lead, jointForm(nil)), 422, "不接受联合体")
	m.Tender.Consortia = true
	m.Touch(purchasestest.Bought)
	require.Contains(t, get(lead, tenderPage), "以联合体参加")

	for words, changed := range map[string]map[string]string{
		"合计 101%": {"member1_share": "61"},
		"1 至 99":  {"member2_share": "40.5"},
		"未填写或有误":  {"member2_code": "91510100MA0000021X"},
		"每家仅填写一次": {"member2_code": purchasestest.Sunny},
		"是社会组织":   {"member2_code": near},
	} {
		r := lead.Sends(tenderPage+"/offer/check", jointForm(changed))
		refuses(t, r, 422, words)
		require.Contains(t, r.Body.String(), `value="示例-同心家政"`, "what was typed stays")
	}
	shown := "示例-同心家政（" + partner + "）：份额 40%，小微企业"
	confirm := lead.Sends(tenderPage+"/offer/check", jointForm(nil)).Body.String()
	require.Contains(t, confirm, shown)
	require.Contains(t, confirm, `name="agreement"`)
	refuses(t, lead.Sends(tenderPage+"/offer", jointForm(nil), "响应.txt:方案"), 422, "联合协议")

	require.Equal(t, http.StatusSeeOther, member.Offers("91万", "单独参加").Code)
	require.Equal(t,
		http.StatusSeeOther,
		offersJointly(t, lead, jointForm(map[string]string{"member1_share": "70", "member2_share": "30"})).Code,
		"a refusal would disclose the member's sealed offer",
	)
	require.Equal(t, http.StatusSeeOther, offersJointly(t, lead, jointForm(nil)).Code)
	require.Contains(t, get(lead, tenderPage), shown, "other shares are another offer")
	require.NotContains(t, get(member, tenderPage), "示例-同心家政")
	require.Empty(t, caseOffers(m, "street").Offers)

	m.Opens()
	var joint int
	for _, o := range caseOffers(m, "street").Offers {
		if o.Code == purchasestest.Sunny {
			joint++
			require.Equal(t, []purchases.ConsortiumMember{
				{Name: o.Supplier, Code: o.Code, Share: 60},
				{Name: "示例-同心家政", Code: partner, Share: 40, Small: true},
			}, o.Members)
			require.True(t, o.Files[0].Agreement)
		}
	}
	require.Equal(t, 1, joint)
}

func TestReservedPurchaseTurnsOrganisationsAway(t *testing.T) {
	t.Parallel()
	m := newMarket(t)
	firm, organisation := m.Registers(purchasestest.Sunny), m.Registers(near)
	withOrganisation := jointForm(map[string]string{"member2_code": near, "member2_small": ""})
	m.Tender.Consortia = true
	m.Touch(purchasestest.Bought)
	require.NotContains(t, get(organisation, tenderPage), "不得参加")
	require.Equal(t, http.StatusSeeOther, offersJointly(t, firm, withOrganisation).Code)

	m.Tender.Reserved = true
	m.Touch(purchasestest.Bought)
	page := get(organisation, tenderPage)
	require.Contains(t, page, "是社会组织，不属于企业，不得参加")
	require.NotContains(t, page, `name="price"`)
	refuses(t, organisation.Offers("90万", "每日送餐"), 403, "专门面向中小企业")
	refuses(t, offersJointly(t, firm, withOrganisation), 403, "示例-同心家政是社会组织")
	require.Equal(t, http.StatusSeeOther, offersJointly(t, firm, jointForm(nil)).Code)
}
