package workflows

import _ "gongzhi/workflows/admissions"
