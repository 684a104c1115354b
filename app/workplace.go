package app

import (
	"slices"
	"strings"
	"time"

	"gongzhi/internal/notify"
	"gongzhi/internal/workplace"
)

// linkWorkplace connects to the app in 企业微信 or 钉钉, if there is one, and adds it to the channels that are set up.
func (c *services) linkWorkplace() (err error) {
	if !c.cfg.Workplace.On() {
		return nil
	}
	c.notifying.Channels = slices.DeleteFunc(notify.Outside(), func(ch notify.Channel) bool {
		return ch != notify.Workplace && !slices.Contains(c.notifying.Channels, ch)
	})
	c.workplace, err = workplace.Open(c.cfg.Workplace, c.store, strings.TrimSuffix(c.cfg.PublicURL, "/"), time.Now, c.log)
	return err
}
