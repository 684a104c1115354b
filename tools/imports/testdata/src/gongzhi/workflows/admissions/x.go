package admissions

import _ "gongzhi/procedure/admission"
