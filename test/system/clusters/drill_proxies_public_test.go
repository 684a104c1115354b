//go:build drill

package clusters

import (
	"bytes"
	"html"
	"image"
	"image/jpeg"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/polls/ballot"
	"gongzhi/test/system/released"
	"gongzhi/test/system/systemtest"
)

// This file has what residents and suppliers do through a proxy.

var (
	ownLink       = regexp.MustCompile(` (?:href|src)="(/[^"#]*)`)
	noticeVersion = regexp.MustCompile(`name="notice" value="(\d+)"`)
)

// opensWithItsLinks opens a page and all that it loads or links to on the site, and returns the page.
func opensWithItsLinks(t *testing.T, who *systemtest.Person, path string) string {
	t.Helper()
	site, err := url.Parse(who.Site)
	require.NoError(t, err)

	page := string(who.Expect(t, http.StatusOK, pageRequest(path)).Body)
	for _, link := range ownLink.FindAllStringSubmatch(page, -1) {
		target := strings.TrimPrefix(html.UnescapeString(link[1]), site.Path)
		who.Expect(t, http.StatusOK, pageRequest(target))
	}
	return page
}

func pageRequest(path string) request { return request{Method: http.MethodGet, Path: "/" + path} }

// castsAndChecks casts a ballot, looks up its receipt in both ways, and returns the receipt's number.
func castsAndChecks(t *testing.T, voter *systemtest.Person, poll, code string) string {
	t.Helper()
	opensWithItsLinks(t, voter, "/v")
	voter.Post(t, "/vote/open", map[string]any{"code": code}, nil)
	var receipt ballot.Receipt
	voter.Post(t, "/vote/cast", map[string]any{"code": code, "choice": ballot.Yes}, &receipt)
	require.NotEmpty(t, receipt.Tracker)

	proof := voter.Do(
		t,
		request{Method: http.MethodGet, Path: "/public/polls/" + poll + "/receipts/" + receipt.Tracker},
	)
	awaitsCheckpoint := proof.Status == http.StatusConflict && proof.Says("poll.receipt")
	require.True(t, proof.Status == http.StatusOK || awaitsCheckpoint, "%s", proof)
	opensWithItsLinks(t, voter, "/gs/"+poll+"?receipt="+receipt.Tracker)
	return receipt.Tracker
}

// reportsWithPicture files a report with a photograph, and follows it.
func reportsWithPicture(t *testing.T, resident *systemtest.Person) {
	t.Helper()
	opensWithItsLinks(t, resident, "/bs?kind=xw-report&community=0101")
	var picture bytes.Buffer
	require.NoError(t, jpeg.Encode(&picture, image.NewGray(image.Rect(0, 0, 640, 480)), nil))

	receipt, err := resident.FileReport(t.Context(), "xw-report", map[string]any{
		"topic":     "路灯、楼道灯不亮",
		"what":      "路灯不亮三天了。",
		"community": "0101",
		"place":     "3 号楼门口",
	}, picture.Bytes())
	require.NoError(t, err)

	status, err := resident.FollowReport(t.Context(), receipt.Code)
	require.NoError(t, err)
	require.True(t, status.Open)
}

// inviteOffers takes a purchase as far as its notice, and returns its number.
func inviteOffers(t *testing.T, town *systemtest.Town) string {
	t.Helper()
	script, open := released.NewScript(), released.Civil("2026-12-28")
	script.Invitation("purchase", "助浴服务", open, released.Civil("2027-01-18"))
	script.Play(t, town, open.Start())
	number := script.Numbers["purchase"]

	systemtest.Eventually(t, "the notice is public", systemtest.SettleLimit, func() bool {
		home := systemtest.Stranger(town.Base).Expect(t, http.StatusOK, pageRequest("/gys"))
		return strings.Contains(string(home.Body), number)
	})
	return number
}

// registersAndOffers opens an account for the supplier with a credit code, and hands in a sealed offer with a file.
func registersAndOffers(t *testing.T, supplier *systemtest.Person, purchase, creditCode string) {
	t.Helper()
	submit := func(path string, form apiclient.Content) string {
		q := request{Method: http.MethodPost, Path: "//gys" + path, Body: form}
		return string(supplier.Expect(t, http.StatusOK, q).Body)
	}
	file := func(field string) apiclient.File {
		return apiclient.File{Field: field, Name: "文件.txt", Content: []byte("示例文件 " + creditCode)}
	}

	notice := noticeVersion.FindStringSubmatch(opensWithItsLinks(t, supplier, "/gys/register"))
	require.NotNil(t, notice)
	submit("/register", apiclient.Form(url.Values{
		"code":     {creditCode},
		"name":     {"示例服务社 " + creditCode},
		"contact":  {"示例-岑联"},
		"phone":    {"010-5550100"},
		"password": {"Gys-" + demo.Password},
		"again":    {"Gys-" + demo.Password},
		"notice":   notice[1:],
	}))
	submit("/unit", apiclient.Multipart(map[string]string{"cg": ""}, file("mandate")))

	opensWithItsLinks(t, supplier, "/gys/cg/"+purchase)
	offer := map[string]string{"price": "900000", "statement": "每周助浴一次。"}
	require.Contains(t, submit("/cg/"+purchase+"/offer", apiclient.Multipart(offer, file("files"))), "已收到")
}
