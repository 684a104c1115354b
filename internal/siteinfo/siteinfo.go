// Package siteinfo says who runs the site (网站信息): the body, its contact and the filing numbers, which a public site
// in China shows at the foot of its pages. An installation has one address, so all its districts share them.
package siteinfo

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"golang.org/x/text/width"
)

// Setting is the name of the stored setting that holds the SiteInfo as JSON.
const Setting = "site.info"

// The sites at which the filing numbers are looked up.
const (
	icpSite    = "https://beian.miit.gov.cn/"
	policeSite = "https://beian.mps.gov.cn/"
)

// SiteInfo is what the administrator has entered. Every field may be empty.
type SiteInfo struct {
	Sponsor  string `json:"sponsor" required:"false" text:"lines" maxLength:"100" doc:"the name of the body that runs the site (主办单位)"`
	Contact  string `json:"contact" required:"false" text:"lines" maxLength:"200" doc:"how the public reaches that body: a telephone number, a mail or postal address"`
	ICP      string `json:"icp" required:"false" text:"lines" maxLength:"60" doc:"the number of the ICP filing: 京ICP备00000000号-1"`
	Police   string `json:"police" required:"false" text:"lines" maxLength:"60" doc:"the number of the filing with the police: 京公网安备11000000000000号"`
	SiteCode string `json:"site_code" required:"false" text:"lines" maxLength:"60" doc:"the identification code of a government's site (网站标识码)"`
}

// FooterItem is one statement at the foot of a public page.
type FooterItem struct {
	Text string `json:"text" doc:"the statement as plain text"`
	URL  string `json:"url,omitempty" doc:"the authority's page at which a filing number is looked up"`
}

// Settings reads stored settings.
type Settings interface {
	// Setting returns a stored setting; ok is false if it is not set.
	Setting(ctx context.Context, name string) (value string, ok bool, err error)
}

// Read returns the stored SiteInfo, or the zero value if there is none.
func Read(ctx context.Context, settings Settings) (info SiteInfo, err error) {
	text, ok, err := settings.Setting(ctx, Setting)
	if err != nil || !ok {
		return info, err
	}
	if err := json.Unmarshal([]byte(text), &info); err != nil {
		return info, fmt.Errorf("the setting %s: %w", Setting, err)
	}
	return info, nil
}

var (
	// pastedLabel matches the label that is copied together with a value from the foot of another site.
	pastedLabel = regexp.MustCompile(`^(?:主办单位|主办|联系方式|[^:：]*(?:备案号|备案|标识码)) ?[:：] ?`)
	digits      = regexp.MustCompile(`[0-9]+`)
)

// Normalized returns the values without what pasting brings along: labels, line breaks and spare spaces, and in the
// numbers also full-width characters.
func (s SiteInfo) Normalized() SiteInfo {
	return SiteInfo{
		Sponsor:  normalizeText(s.Sponsor),
		Contact:  normalizeText(s.Contact),
		ICP:      normalizeNumber(s.ICP),
		Police:   normalizeNumber(s.Police),
		SiteCode: normalizeNumber(s.SiteCode),
	}
}

func normalizeText(text string) string {
	return pastedLabel.ReplaceAllString(strings.Join(strings.Fields(text), " "), "")
}

func normalizeNumber(text string) string {
	return strings.ReplaceAll(normalizeText(width.Fold.String(text)), " ", "")
}

// Footer returns the statements for the values that are set, in the order in which they are shown.
func (s SiteInfo) Footer() []FooterItem {
	items := []FooterItem{}
	add := func(label, value, url string) {
		if value != "" {
			items = append(items, FooterItem{Text: label + value, URL: url})
		}
	}

	add("主办单位：", s.Sponsor, "")
	add("联系方式：", s.Contact, "")
	add("网站标识码：", s.SiteCode, "")
	add("", s.ICP, icpSite)
	add("", s.Police, policeURL(s.Police))
	return items
}

// policeURL returns the address of a filing with the police, or that of their site if the number has no digits.
func policeURL(number string) string {
	if code := digits.FindString(number); code != "" {
		return policeSite + "#/query/webSearch?code=" + code
	}
	return policeSite
}
