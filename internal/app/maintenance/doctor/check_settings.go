package doctor

import (
	"errors"
	"fmt"

	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/procedure/catalog"
)

// CheckSettings reports the mistakes that Config.Check finds, and those in the settings of procedures. A program calls
// it before it starts.
func CheckSettings(c config.Config, server, worker bool) error {
	errs := []error{c.Check(server, worker)}
	if _, err := catalog.NoticeNumbers(c.NoticeNumbers); err != nil {
		errs = append(errs, fmt.Errorf("GONGZHI_NOTICE_NUMBERS：%w", err))
	}
	return errors.Join(errs...)
}
