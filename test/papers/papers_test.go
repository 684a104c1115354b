//go:build drill

package papers

import (
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/internal/document"
)

// These match printed lines, which have no spaces.
var (
	// signatureLine is a place to sign or seal, or the name or date over which a seal is stamped.
	signatureLine = regexp.MustCompile(
		`盖章[）：]|盖章$|签[字名][：（]|^(签字)+$|(小组|代表|验收人|经办人)签字|身份签字|人：＿|^(移交|主持)人（|^供应商确认$|^本人签名$|^经办人：|` +
			`^(示例|听雨).{0,10}(委员会|办事处|党组织)$|^(扫码查看(全部|本)公告|签订日期：|移交日期：)?([\d＿]*年[\d＿]*月[\d＿]*日)+$`,
	)
	// signerLine says who signs, so it does not count as text.
	signerLine = regexp.MustCompile(`^(地址|电话|统一社会信用代码|合同份额)：|^经办人|^扫码`)
	// tallyRow is a row of a tally grid, and tallyName says whose votes it counts.
	tallyRow  = regexp.MustCompile(`^(\d{1,2}00|反对弃权|另选：|无效票|弃权票（未选任何人）)$`)
	tallyName = regexp.MustCompile(`（应选\d+人）.+`)
)

func TestDrillPapersInLibreOffice(t *testing.T) { checkPapers(t, printWordFiles) }

func TestDrillPapersInChromium(t *testing.T) { checkPapers(t, printHTML) }

// checkPapers prints each paper, and measures the room below its signature. It then prints the paper at three more
// lengths, at which the page ends within the signature or just above it.
func checkPapers(t *testing.T, printAll printer) {
	dir := t.ArtifactDir()
	papers := listPapers(t)
	var plain, longer []*document.File
	for _, p := range papers {
		file := &document.File{Title: p.name}
		p.addTo(t, file, 0)
		plain = append(plain, file)
	}

	for i, pages := range printAll(t, dir, plain) {
		p := papers[i]
		checkPages(t, p, plain[i].Title, pages)
		room, signed := roomBelowSignature(t, p, pages)
		assert.Equal(t, p.kind.Key != "poll.visits", signed, "%s: only the list of visits has no signature", p.name)
		file := &document.File{Title: p.name + "-longer"}
		for _, excess := range []int{10, 36, 72} {
			p.addTo(t, file, room+excess)
		}
		longer = append(longer, file)
	}

	for i, pages := range printAll(t, dir, longer) {
		checkPages(t, papers[i], longer[i].Title, pages)
	}
	t.Logf("printed %d papers at four lengths", len(papers))
}

// roomBelowSignature returns the points between the first signed page's last signature and the end of that page.
func roomBelowSignature(t *testing.T, p paper, pages []page) (points int, signed bool) {
	top, bottom := p.textArea(t)
	for _, page := range pages {
		for _, line := range slices.Backward(page.linesBetween(top, bottom)) {
			if signatureLine.MatchString(line.Text) {
				return int(bottom - line.Bottom), true
			}
		}
	}
	return 0, false
}

func checkPages(t *testing.T, p paper, file string, pages []page) {
	top, bottom := p.textArea(t)
	isText := func(line string) bool { return !signerLine.MatchString(line) }
	hasGrid := false
	for i, page := range pages {
		var lines []string
		for _, line := range page.linesBetween(top, bottom) {
			lines = append(lines, line.Text)
		}
		signature := slices.IndexFunc(lines, signatureLine.MatchString)
		isFirstPage := i == 0 // it may begin with the issuer's name
		if signature >= 0 && !isFirstPage && !slices.ContainsFunc(lines[:signature], isText) {
			t.Errorf("%s, page %d: no text stands above the signature %s", file, i+1, lines[signature])
		}
		grid := slices.IndexFunc(lines, tallyRow.MatchString)
		if grid >= 0 && !slices.ContainsFunc(lines[:grid], tallyName.MatchString) {
			t.Errorf("%s, page %d: no candidate stands above the tally row %s", file, i+1, lines[grid])
		}
		hasGrid = hasGrid || grid >= 0
	}

	assert.Equal(t, p.kind.Key == "election.count_sheet", hasGrid, "%s: only the count sheet has tally grids", file)
}
